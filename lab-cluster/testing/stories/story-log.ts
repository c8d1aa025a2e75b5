// Writes down what happens in a story: the steps of the test, and the writes, events and decisions of the components.
import { spanTexts } from '../../base/sim/span-texts.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { dateOf } from '../../base/sim/calendar.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { AuditEvent } from '../../components/apiserver/audit/audit-record.ts';
import { changesText, valueText } from './changes-text.ts';

export interface Subjects {
  /** Matches the user agents whose writes are listed. */
  readonly agents: RegExp;
  /** Matches the components whose decisions are listed. */
  readonly components: RegExp;
  /** The part of an object whose changes are listed. The default is all of it. */
  readonly view?: (object: KubeObject) => unknown;
}

interface AnyEvent {
  readonly type?: string;
  readonly reason?: string;
  readonly message?: string;
  readonly note?: string;
  readonly count?: number;
  readonly involvedObject?: { readonly name: string };
  readonly regarding?: { readonly name: string };
}

const WRITES = new Set(['create', 'update', 'patch', 'delete', 'deletecollection']);
const DECISIONS = new Set(['reconcile', 'decide', 'sync', 'runtime']);

export class StoryLog {
  readonly #kernel: Kernel;
  readonly #subjects: Subjects;
  readonly #startUs: number;
  readonly #lines: { readonly atUs: number; readonly text: string }[] = [];
  /** The latest version of each object, by its uid. */
  readonly #objects = new Map<string, KubeObject>();
  /** The body of the latest creation of each resource. The next one is printed as its difference. */
  readonly #created = new Map<string, unknown>();
  readonly #muted: { readonly fromUs: number; untilUs: number }[] = [];

  constructor(kernel: Kernel, subjects: Subjects) {
    this.#kernel = kernel;
    this.#subjects = subjects;
    this.#startUs = kernel.nowUs;
  }

  add(text: string): void {
    this.#lines.push({ atUs: this.#kernel.nowUs, text });
  }

  /** Takes note of an object from before the story, so that its next write is listed as a difference. */
  know(object: KubeObject): void {
    this.#objects.set(object.metadata.uid, object);
  }

  /** Leaves out everything that happens during `act`. */
  mute(act: () => void): void {
    const fromUs = this.#kernel.nowUs;
    act();
    this.#muted.push({ fromUs, untilUs: this.#kernel.nowUs });
  }

  audit({ stage, verb, objectRef, userAgent = '', requestObject, responseObject, responseStatus }: AuditEvent): void {
    if (stage !== 'ResponseComplete' || !WRITES.has(verb) || objectRef === undefined || objectRef.resource === 'leases')
      return;
    const after = responseObject as KubeObject | undefined;
    const uid = after?.kind === 'Scale' ? undefined : after?.metadata?.uid;
    const before = this.#objects.get(uid ?? '');
    if (after !== undefined && uid !== undefined) this.#objects.set(uid, after);
    if (!this.#subjects.agents.test(userAgent)) return;
    const { resource = '', subresource, name = after?.metadata?.name } = objectRef;
    const { view = (object) => object } = this.#subjects;
    const what = `${verb} ${[resource, name, subresource].filter(Boolean).join('/')}`;
    if ((responseStatus?.code ?? 0) >= 400) return this.add(`  ${what} fails: ${responseStatus?.reason}`);
    if (verb === 'deletecollection') return;
    if (resource === 'events') return this.#event(responseObject as AnyEvent);
    if (verb === 'delete')
      return this.add(
        `  ${what} ${changesText({ kind: 'DeleteOptions' }, requestObject ?? { kind: 'DeleteOptions' }) ?? ''}`,
      );
    if (verb === 'create')
      return this.add(
        `  ${what} ${this.#creation(`${resource}/${subresource}`, withoutName(requestObject as KubeObject))}`,
      );
    this.add(
      `  ${what} ${before === undefined ? valueText(requestObject) : (changesText(view(before), after && view(after)) ?? 'changes nothing')}`,
    );
  }

  get text(): string {
    const isShown = (atUs: number): boolean =>
      !this.#muted.some(({ fromUs, untilUs }) => atUs >= fromUs && atUs < untilUs);
    const lines = [...this.#lines, ...this.#decisions()]
      .filter(({ atUs }) => isShown(atUs))
      .sort((one, other) => one.atUs - other.atUs);
    let shownSecond = -1;
    const timed = lines.map(({ atUs, text }) => {
      const second = Math.floor((atUs - this.#startUs) / 1_000_000);
      const time = second === shownSecond ? '' : `${second}s`;
      shownSecond = second;
      return `${time}\t${text}`.trimEnd();
    });
    return `${this.#readable(timed.join('\n'))}\n`;
  }

  #event({ type, reason, message, note, count = 1, involvedObject, regarding }: AnyEvent): void {
    if (reason === 'LeaderElection') return;
    const text = count > 1 ? `x${count}` : (message ?? note ?? '');
    this.add(`  event ${type} ${reason} ${(involvedObject ?? regarding)?.name}: ${text}`);
  }

  #creation(resource: string, body: unknown): string {
    const before = this.#created.get(resource);
    this.#created.set(resource, body);
    if (before === undefined) return changesText({ kind: (body as KubeObject).kind }, body) ?? '';
    const changes = changesText(before, body);
    return changes === undefined ? 'like the last' : `like the last, but ${changes}`;
  }

  /** The sentences of each step: what it saw, decided, did and wrote. Each is printed once for its object. */
  #decisions(): readonly { readonly atUs: number; readonly text: string }[] {
    const { trace, nowUs } = this.#kernel;
    const spans = [false, true].flatMap((background) => [...trace.between(this.#startUs, nowUs, background)]);
    const printed = new Set<string>();
    return spans
      .filter(({ kind, component }) => DECISIONS.has(kind) && this.#subjects.components.test(component))
      .sort((one, other) => one.endUs - other.endUs)
      .flatMap(({ object, endUs, end }) => {
        const { saw, decided, did, wrote } = spanTexts(end);
        const sentences = [saw, decided, did && `did: ${did}`, wrote && `wrote: ${wrote}`];
        const news = sentences.filter((text) => text && !printed.has(`${object} ${text}`));
        for (const text of news) printed.add(`${object} ${text}`);
        return news.length === 0
          ? []
          : { atUs: endUs, text: `  # ${object.replace('/default/', '/')}: ${news.join(' | ')}` };
      });
  }

  /** Replaces uids by the names of their objects, and dates by the seconds of the story. */
  #readable(text: string): string {
    const startSecond = Math.floor(this.#kernel.calendar.dateUs(this.#startUs) / 1_000_000);
    return text
      .replace(
        /[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g,
        (uid) => `<${this.#objects.get(uid)?.metadata.name.replace(uid, '') ?? 'uid'}>`,
      )
      .replace(/\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ/g, (date) => `@${dateOf(date) / 1_000_000 - startSecond}`)
      .replace(
        /\{kind: (\w+), name: ([\w.-]+), uid: <\2>, controller: true, blockOwnerDeletion: true\}/g,
        'controller $1/$2',
      )
      .replace(/[0-9a-f]{64}/g, (hash) => `${hash.slice(0, 6)}…`)
      .replace(/[A-Za-z0-9+/=]{120,}/g, '<long>');
  }
}

function withoutName(object: KubeObject): unknown {
  return { ...object, metadata: { ...object.metadata, name: undefined } };
}
