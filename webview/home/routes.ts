// Reads and writes the addresses of Home's pages, of the course's steps and of the manual. Pure, and shared with the
// hosts.
import type { Hit } from '../../lab-cluster/features/manual/manual-types.ts';

export type Route =
  | { readonly page: 'home' | 'ask' | 'exams' | 'teach' | 'playground' }
  /** Without `path`: the learner's own path. Without `stage`: the stage of its next step. Stages count from 1. */
  | { readonly page: 'paths'; readonly path?: string | undefined; readonly stage?: number | undefined }
  | { readonly page: 'review'; readonly attempt: string; readonly task?: string | undefined }
  /** `subject`: a lesson or drill, or the id of an attempt at an exam task or a mock exam. */
  | { readonly page: 'hand-in'; readonly subject: string }
  /** `place` is a page with an optional anchor, such as `use/keys#replace-the-keys`. Without it: the contents. */
  | { readonly page: 'manual'; readonly place?: string }
  /** Show me. `subject` is `answer/NAME` or `lesson/NAME`. `task` counts from 0, and in the address from 1. */
  | { readonly page: 'example'; readonly subject: string; readonly task?: number | undefined }
  /** `step` is `lesson/NAME`, `drill/NAME` or `task/NAME`. The name of a teacher's lesson has slashes. */
  | { readonly page: 'step'; readonly step: string };

/** Undefined for any other fragment, such as that of a shared link. */
export function readRoute(hash: string): Route | undefined {
  const parts = partsOf(hash);
  if (parts === undefined) return undefined;
  const [page, first, second] = parts;
  if (page === undefined) return { page: 'home' };
  if (['lesson', 'drill', 'task'].includes(page) && first !== undefined) return { page: 'step', step: parts.join('/') };
  if (page === 'example') return exampleRoute(parts.slice(1));
  if (page === 'hand-in') return { page, subject: parts.slice(1).join('/') };
  if (page === 'manual') return { page, place: [parts.slice(1, 3).join('/'), ...parts.slice(3, 4)].join('#') };
  if (parts.length > 3) return undefined;
  if (page === 'paths')
    return { page, path: first, stage: /^[1-9]\d{0,3}$/.test(second ?? '') ? Number(second) : undefined };
  if (first === undefined)
    return page === 'ask' || page === 'exams' || page === 'teach' || page === 'playground' ? { page } : undefined;
  return page === 'review' ? { page, attempt: first, task: second } : undefined;
}

export function hashOf(route: Route): string {
  if (route.page === 'paths') return joined('paths', route.path, route.stage);
  if (route.page === 'review') return joined('review', route.attempt, route.task);
  if (route.page === 'hand-in') return joined('hand-in', ...route.subject.split('/'));
  if (route.page === 'manual') return joined('manual', ...(route.place?.match(/[^/#]+/g) ?? []));
  if (route.page === 'example') return joined('example', ...route.subject.split('/'), (route.task ?? 0) + 1);
  if (route.page === 'step') return joined(...route.step.split('/'));
  return route.page === 'home' ? '#/' : joined(route.page);
}

export function routeOfHit({ step, place }: Hit): Route {
  return step === undefined ? { page: 'manual', place } : { page: 'step', step };
}

/** Home draws these pages itself. The host opens the others. */
export function isHomePage({ page }: Route): boolean {
  return page !== 'step' && page !== 'example' && page !== 'playground' && page !== 'manual';
}

/** A reader who looks something up there may not expect a click to replace the running lesson. */
export function isLookUp(hash: string): boolean {
  const page = readRoute(hash)?.page;
  return page === 'ask' || page === 'manual';
}

function exampleRoute(parts: readonly string[]): Route {
  const hasTask = /^[1-9]\d?$/.test(parts.at(-1) ?? '');
  return {
    page: 'example',
    subject: (hasTask ? parts.slice(0, -1) : parts).join('/'),
    task: hasTask ? Number(parts.at(-1)) - 1 : 0,
  };
}

function joined(...parts: readonly (string | number | undefined)[]): string {
  return `#/${parts.flatMap((part) => (part === undefined ? [] : [encodeURIComponent(part)])).join('/')}`;
}

function partsOf(hash: string): readonly string[] | undefined {
  if (!hash.startsWith('#/')) return undefined;
  try {
    return hash.slice(2).split('/').filter(Boolean).map(decodeURIComponent);
  } catch {
    return undefined;
  }
}
