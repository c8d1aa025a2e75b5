// The spans of one action, linked by their causes, and the writes that they made.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { type DecisionOutcome, type DecisionType, outcomeOf, type Words, wordsOf } from '../../base/sim/decision.ts';
import type { Micros, SpanId, SpanKind } from '../../base/sim/sim.ts';
import type { SpanRow } from '../view-model/picture-types.ts';
import type { FlowSource } from './flow-source.ts';
import type { Why } from '../judge/why.ts';

/** A change that etcd has stored. */
export interface Write {
  readonly request: SpanRow;
  readonly serve: SpanRow;
  readonly commit: SpanRow;
  /** With its generated name, and without a subresource. */
  readonly object: string;
  readonly verb: 'create' | 'update' | 'delete';
}

export interface LaterAction {
  readonly startUs: Micros;
  /** The objects that it or its effects wrote, each with the first revision. */
  readonly written: Map<string, number>;
  changesProcesses: boolean;
}

export class SpanTree {
  readonly source: FlowSource;
  /** Each span comes after its cause. */
  readonly spans: SpanRow[] = [];
  /** Oldest first. */
  readonly laterActions: LaterAction[] = [];
  /** The spans that follow from what a program did: its load, its answer, or a file that it wrote. */
  readonly sequel = new Set<SpanId>();
  readonly #byId = new Map<SpanId, SpanRow>();
  readonly #children = new Map<SpanId, SpanRow[]>();
  readonly #work = new Map<string, SpanRow[]>();
  readonly #inputs: SpanRow[] = [];
  /** Only these names can stand for two objects. */
  readonly #removed = new Set<string | undefined>();
  readonly #earlierAnswers = new Map<string, Why | undefined>();

  constructor(source: FlowSource) {
    this.source = source;
  }

  add(span: SpanRow): void {
    this.spans.push(span);
    this.#byId.set(span.id, span);
    if (this.sequel.has(span.cause)) this.sequel.add(span.id);
    addTo(this.#children, span.cause, span);
    if (span.kind === 'input') this.#inputs.push(span);
    if (span.kind === 'commit' && span.verb === 'delete') this.#removed.add(this.source.objectOfKey(span.object));
    if (isWork(span)) addTo(this.#work, span.object, span);
  }

  get startUs(): Micros {
    return this.spans[0]?.startUs ?? 0;
  }

  /** A tree that lacks some spans, and all that they caused. */
  without(isLeftOut: (span: SpanRow) => boolean): SpanTree {
    const tree = new SpanTree(this.source);
    for (const action of this.laterActions) tree.laterActions.push(action);
    for (const id of this.sequel) tree.sequel.add(id);
    for (const span of this.spans)
      if (!isLeftOut(span) && (tree.get(span.cause) || !this.get(span.cause))) tree.add(span);
    return tree;
  }

  /** The judge's answer at the start of the action. */
  whyBefore(object: string): Why | undefined {
    if (!this.#earlierAnswers.has(object))
      this.#earlierAnswers.set(object, this.source.why(object, Math.max(0, this.startUs - 1)));
    return this.#earlierAnswers.get(object);
  }

  get(id: SpanId): SpanRow | undefined {
    return this.#byId.get(id);
  }

  /** Undefined if the span has no decision of this type. */
  facts<Facts>({ id }: SpanRow, type: DecisionType<Facts>): Facts | undefined {
    return type.factsOf(this.source.endOf(id));
  }

  outcome({ id }: SpanRow): DecisionOutcome | undefined {
    return outcomeOf(this.source.endOf(id));
  }

  words({ id }: SpanRow): Words {
    return wordsOf(this.source.endOf(id));
  }

  children({ id }: SpanRow, kind: SpanKind): readonly SpanRow[] {
    return this.#children.get(id)?.filter((child) => child.kind === kind) ?? [];
  }

  /**
   * What components did about an object, oldest first. With `near`, it leaves out namesakes of the object that this
   * span is about.
   */
  workOn(object: string, near?: SpanRow): readonly SpanRow[] {
    const work = this.#work.get(object) ?? [];
    const uid = near && this.#removed.has(object) ? this.uidOf(near, object) : undefined;
    return uid === undefined ? work : work.filter((span) => this.uidOf(span) === uid);
  }

  /** The UID that a span or its nearest cause has recorded for an object. Default: that of the stored object. */
  uidOf(span: SpanRow, object = span.object.split('/', 3).join('/')): string | undefined {
    for (
      let each: SpanRow | undefined = span;
      each && (each.kind === 'runtime' || each.object === object);
      each = this.get(each.cause)
    ) {
      const versions = each.kind === 'watch' ? this.source.versions(object, each.revision) : undefined;
      const uid =
        this.source.endOf(each.id).uid ??
        ((versions?.after ?? versions?.before) as KubeObject | undefined)?.metadata.uid;
      if (uid !== undefined) return uid;
    }
    return this.source.objectAt(object, span.startUs)?.metadata.uid;
  }

  /** The instant before a later action changes the object, or the present. */
  undisturbedUntilUs(object: string): Micros {
    const action = this.laterActions.find(({ written }) => written.has(object));
    return action === undefined ? this.source.nowUs : action.startUs - 1;
  }

  /**
   * What the action's own requests have stored. The repair of a fault can also cause a component's request directly.
   */
  userWrites(): readonly Write[] {
    return this.#inputs
      .flatMap((input) => this.writes(input))
      .filter(({ request }) => request.component.startsWith('kubectl'));
  }

  /** The writes of a request, or of all requests that a span sent. The server's span can stand for its request. */
  writes(span: SpanRow): readonly Write[] {
    const writes: Write[] = [];
    for (const request of span.kind === 'request' || span.kind === 'serve' ? [span] : this.children(span, 'request')) {
      const serve = request.kind === 'serve' ? request : this.children(request, 'serve').at(-1);
      if (serve === undefined || serve.code >= 400) continue;
      for (const commit of this.children(serve, 'commit')) {
        const object = commit.revision > 0 && commit.code < 400 ? this.source.objectOfKey(commit.object) : undefined;
        if (object !== undefined && pluralOf(object) === pluralOf(request.object))
          writes.push({ request, serve, commit, object, verb: verbOf(serve, commit) });
      }
    }
    return writes;
  }

  /** Both are undefined if compaction has removed the revision. */
  versions<T extends KubeObject>({
    object,
    commit,
  }: Write): { readonly before: T | undefined; readonly after: T | undefined } {
    return this.source.versions(object, commit.revision) as { before: T | undefined; after: T | undefined };
  }

  /** The write whose watch event caused a span. */
  trigger(span: SpanRow): Write | undefined {
    const commit = this.get(this.get(span.cause)?.cause ?? 0);
    const request = commit?.kind === 'commit' ? this.get(this.get(commit.cause)?.cause ?? 0) : undefined;
    return request && this.writes(request).find((write) => write.commit === commit);
  }
}

function verbOf(serve: SpanRow, commit: SpanRow): Write['verb'] {
  const subresource = serve.object.split('/')[3];
  if (commit.verb === 'delete' || serve.verb.startsWith('delete') || subresource === 'eviction') return 'delete';
  return (serve.code === 201 || serve.verb === 'create') && subresource === undefined ? 'create' : 'update';
}

/** A span in which a component compares, decides and acts. */
export function isWork({ kind }: SpanRow): boolean {
  return kind === 'reconcile' || kind === 'decide' || kind === 'sync';
}

export function isRead({ verb }: SpanRow): boolean {
  return verb === 'get' || verb === 'list' || verb === 'watch';
}

export function pluralOf(object: string): string {
  const slash = object.indexOf('/');
  return slash < 0 ? object : object.slice(0, slash);
}

/** The start of a span that has not ended yet. */
export function endOf({ startUs, endUs }: SpanRow): Micros {
  return Math.max(startUs, endUs);
}

function addTo<Key, Value>(lists: Map<Key, Value[]>, key: Key, value: Value): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [value]);
  else list.push(value);
}
