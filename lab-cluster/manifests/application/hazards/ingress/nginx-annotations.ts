// Annotations that ingress-nginx refuses or does not read: snippets, invalid values, and wrong or outdated names.
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import {
  annotationOf,
  annotationRules,
  invalidAnnotations,
  PREFIX,
} from '../../../../unix/servers/ingress/rules/annotations.ts';
import { isSnippet } from '../../../../unix/servers/ingress/rules/refusals.ts';
import { defineWording } from '../../finding.ts';
import { annotationPath } from '../../ingress-nginx.ts';
import { nearMisses } from '../../near-miss.ts';
import { forNginx } from './nginx-rule.ts';

const causes = defineWording({
  snippet: ({ key }: { key: string }) => ({
    state: 'is refused by ingress-nginx',
    because: `ingress-nginx refuses an Ingress with ${key.slice(PREFIX.length)} unless its ConfigMap allows snippets`,
    repair: safe(
      'Remove the snippet, or set allow-snippet-annotations to "true" and annotations-risk-level to Critical in the ConfigMap of the controller',
    ),
  }),
  invalidValue: (evidence: {
    onInvalid: 'ignores' | 'rejects' | 'denies';
    name: string;
    better: string | undefined;
    path: Path;
  }) => {
    const { onInvalid, name, better, path } = evidence;
    return {
      state: EFFECTS[onInvalid][0],
      because: `${name} must be ${annotationRules.get(name)?.expected}, so ingress-nginx ${EFFECTS[onInvalid][1]}`,
      repair:
        better === undefined
          ? safe('Correct the value')
          : { ...safe(`Write "${better}"`), edits: [{ op: 'set', path, value: better }] },
    };
  },
  hasAnnotationHasNoEffect: () => ({ state: 'has an annotation that has no effect' }),
  removedAnnotation: ({ name, successor }: { name: string; successor: string }) => ({
    because: `ingress-nginx has removed the annotation ${name}`,
    repair: safe(`Write ${PREFIX}${successor}`),
  }),
  unreadAnnotation: ({ key, meant, path }: { key: string; meant: string; path: readonly string[] }) => ({
    because: `ingress-nginx does not read ${key}; it reads ${PREFIX}${meant}`,
    repair: { ...safe(`Rename it to ${PREFIX}${meant}`), edits: [{ op: 'rename', path, key: PREFIX + meant }] },
  }),
  switchMissing: (evidence: {
    name: 'auth-secret' | 'canary-weight' | 'canary-by-header' | 'cors-allow-origin';
    needed: 'auth-type' | 'canary' | 'enable-cors';
    value: 'basic' | 'true';
  }) => {
    const { name, needed, value } = evidence;
    return {
      because: `ingress-nginx reads ${name} only together with ${needed}`,
      repair: {
        ...safe(`Set ${needed} to "${value}"`),
        edits: [{ op: 'set', path: annotationPath(needed), value } as const],
      },
    };
  },
});

export const nginxSnippets = forNginx(function* ({ metadata }, { settings, isPresent, hasWebhook }) {
  const isRefused = !settings.allowsCriticalRisk || (!settings.allowsSnippets && hasWebhook);
  for (const key of isRefused ? Object.keys(metadata.annotations ?? {}).filter(isSnippet) : []) {
    yield {
      name: 'ingress-snippet',
      outcome: isPresent ? 'fails' : 'may-fail',
      path: ['metadata', 'annotations', key],
      ...causes.snippet({ key }),
    };
  }
});

const EFFECTS = {
  ignores: ['has an annotation that has no effect', 'ignores the annotation'],
  rejects: ['is refused by ingress-nginx', 'refuses the Ingress'],
  denies: ['answers 503', 'answers every request with 503'],
} as const;

export const nginxValues = forNginx(function* ({ metadata: { annotations } }, { settings }) {
  for (const [name, { onInvalid }] of settings.validatesAnnotations ? invalidAnnotations(annotations) : []) {
    const value = annotations?.[PREFIX + name] ?? '';
    // A tool replaces such a value before it reaches the cluster.
    if (/\$\{|\{\{|\$\(|<.*>|^\$[A-Z_]+$/.test(value)) continue;
    const guesses = [
      value.replace(/^(\d+)\s*([kmg])i?b?$/i, '$1$2').toLowerCase(),
      value.replace(/^(\d+)s$/, '$1'),
      value.replace(/\/$/, ''),
    ];
    const better = guesses.find((guess) => annotationRules.get(name)?.accepts(guess));
    const path = annotationPath(name);
    yield {
      name: 'ingress-annotation-value',
      outcome: onInvalid === 'ignores' ? 'may-fail' : 'fails',
      path,
      ...causes.invalidValue({ onInvalid, name, better, path }),
    };
  }
});

/** Removed annotations, and what has replaced them. */
const REMOVED: ReadonlyMap<string, string> = new Map([
  ['secure-backends', 'backend-protocol: HTTPS'],
  ['grpc-backend', 'backend-protocol: GRPC'],
]);
/** Names that people guess, or take from nginx's own configuration. */
const OTHER_NAMES: ReadonlyMap<string, string> = new Map([
  ['client-max-body-size', 'proxy-body-size'],
  ['rate-limit', 'limit-rps'],
  ['rate-limit-rps', 'limit-rps'],
]);
/** Annotations that count only together with another one. */
const SWITCHES = [
  ['auth-secret', 'auth-type', 'basic'],
  ['canary-weight', 'canary', 'true'],
  ['canary-by-header', 'canary', 'true'],
  ['cors-allow-origin', 'enable-cors', 'true'],
] as const;

export const nginxNames = forNginx(function* ({ metadata: { annotations = {} } }) {
  const effect = {
    name: 'ingress-annotation-name',
    outcome: 'may-fail',
    ...causes.hasAnnotationHasNoEffect(),
  } as const;
  for (const [key, value] of Object.entries(annotations)) {
    const name = nameForNginx(key);
    if (name === undefined) continue;
    const path = ['metadata', 'annotations', key];
    const successor = REMOVED.get(name);
    if (successor !== undefined && value === 'true' && annotationOf(annotations, 'backend-protocol') === undefined)
      yield { ...effect, path, ...causes.removedAnnotation({ name, successor }) };
    const meant = meantAnnotation(key, annotations);
    if (meant !== undefined) yield { ...effect, path, ...causes.unreadAnnotation({ key, meant, path }) };
  }
  for (const [name, needed, value] of SWITCHES) {
    if (annotationOf(annotations, name) === undefined || annotations[PREFIX + needed] !== undefined) continue;
    yield { ...effect, path: annotationPath(name), ...causes.switchMissing({ name, needed, value }) };
  }
});

/** For a key that ingress-nginx does not read: the name that was probably meant, unless the Ingress has that too. */
export function meantAnnotation(key: string, annotations: Readonly<Record<string, string>>): string | undefined {
  const name = nameForNginx(key);
  if (name === undefined) return undefined;
  const meant = annotationRules.has(name)
    ? name
    : (OTHER_NAMES.get(name) ?? (key === PREFIX + name ? misspelt(name) : undefined));
  return meant !== undefined && annotations[PREFIX + meant] === undefined ? meant : undefined;
}

/** The key without its prefix, if that resembles the one of ingress-nginx. */
function nameForNginx(key: string): string | undefined {
  return /^(?:ingress\.kubernetes\.io|(?:ngi?ni?x|nignx)[\w.-]*|(?:ingress|kubernetes)[.-]nginx[\w.]*)\/([^/]*)$/.exec(
    key,
  )?.[1];
}

function misspelt(name: string): string | undefined {
  return nearMisses(name, annotationRules.keys()).find(({ likeness }) => likeness === 'typo')?.name;
}
