// A story: a test changes objects step by step, and everything that the components do in return is compared with a
// file. `npm run unit -- PATH -u` writes the files again. Read their changes before you commit them.
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Pod } from '../../api/core/pod/types.ts';
import { type Kind, pathOf } from '../../api/kind.ts';
import { findKind } from '../../api/registry.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { ApiRequest, ApiResponse, ObjectList } from '../../api/shared/requests/request.ts';
import { invariant } from '../../base/sim/invariant.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import { valueText } from './changes-text.ts';
import type { StoryLog } from './story-log.ts';

export interface Stage {
  readonly kernel: Kernel;
  readonly log: StoryLog;
  /** Sends a request as the administrator, and runs the simulation until the response arrives. */
  ask(request: ApiRequest): ApiResponse;
}

/** Returns a function that defines tests. Each has its file in `testdata/` of `folder`. */
export function defineStories<S extends Story>(
  folder: string,
  begin: () => S,
): (file: string, name: string, tell: (story: S) => void) => void {
  return (file, name, tell) =>
    test(name, async () => {
      const story = begin();
      tell(story);
      await expect(story.log.text).toMatchFileSnapshot(join(folder, 'testdata', `${file}.txt`));
    });
}

/** Objects are named `plural/name` or `plural/namespace/name`. The components get one second after each write. */
export class Story {
  readonly kernel: Kernel;
  readonly log: StoryLog;
  readonly ask: Stage['ask'];
  #isBatch = false;

  constructor({ kernel, log, ask }: Stage) {
    this.kernel = kernel;
    this.log = log;
    this.ask = ask;
  }

  get timestamp(): string {
    return this.kernel.calendar.timestamp(this.kernel.nowUs);
  }

  create(object: string, { metadata, ...fields }: Readonly<Record<string, unknown>> = {}): void {
    const { kind, namespace, name } = parse(object);
    const body = {
      apiVersion: kind.apiVersion,
      kind: kind.kind,
      metadata: { name, ...(metadata as object) },
      ...fields,
    };
    this.write(`create ${object}`, { method: 'POST', path: pathOf(kind, namespace), body });
  }

  patch(object: string, body: object, subresource?: string): void {
    const headers = { 'content-type': 'application/strategic-merge-patch+json' };
    this.write(`patch ${object} ${valueText(body)}`, {
      method: 'PATCH',
      path: pathTo(object, subresource),
      headers,
      body,
    });
  }

  setStatus(object: string, status: object): void {
    this.patch(object, { status }, 'status');
  }

  delete(object: string, options?: object): void {
    const body = { apiVersion: 'v1', kind: 'DeleteOptions', ...options };
    this.write(`delete ${object} ${options === undefined ? '' : valueText(options)}`, {
      method: 'DELETE',
      path: pathTo(object),
      body,
    });
  }

  write(title: string, request: ApiRequest): void {
    if (!this.#isBatch) this.log.add(`> ${title}`);
    const { code, body } = this.ask(request);
    invariant(code < 300, () => `${title}: ${JSON.stringify(body)}`);
    if (!this.#isBatch) this.wait(1);
  }

  /** Makes several writes without a pause, and lists them as one step. */
  step(title: string, act: () => void): void {
    if (this.#isBatch) return act();
    this.log.add(`> ${title}`);
    this.#isBatch = true;
    act();
    this.#isBatch = false;
    this.wait(1);
  }

  /** Prepares what another story tells already. The file has only the title. */
  given(title: string, act: () => void): void {
    this.log.mute(act);
    this.log.add(`> given ${title}`);
  }

  /** Runs until the full second, so that steps begin at round times. */
  wait(seconds: number): void {
    this.kernel.runUntil((Math.floor(this.kernel.nowUs / 1_000_000) + seconds) * 1_000_000);
  }

  get<T extends KubeObject>(object: string): T {
    return this.ask({ method: 'GET', path: pathTo(object) }).body as T;
  }

  has(object: string): boolean {
    return this.ask({ method: 'GET', path: pathTo(object) }).code === 200;
  }

  list<T extends KubeObject>(plural: string): readonly T[] {
    const { kind, namespace } = parse(`${plural}/*`);
    return (this.ask({ method: 'GET', path: pathOf(kind, namespace) }).body as ObjectList<T>).items;
  }

  /** `plural/name` of each object. */
  names(plural: string): readonly string[] {
    return this.list(plural).map(({ metadata }) => `${plural}/${metadata.name}`);
  }

  /** The first pod that passes the test, as `pods/name`. */
  pod(matches: (pod: Pod) => boolean = () => true): string {
    const found = this.list<Pod>('pods').find(matches);
    invariant(found !== undefined, () => `no pod passes ${matches.toString()}`);
    return `pods/${found.metadata.name}`;
  }

  /** The metadata of an object that `owner` controls. */
  ownedBy(owner: string, fields: object = { controller: true }): { readonly ownerReferences: readonly object[] } {
    const { apiVersion, kind, metadata } = this.get(owner);
    return { ownerReferences: [{ apiVersion, kind, name: metadata.name, uid: metadata.uid, ...fields }] };
  }
}

function parse(object: string): { readonly kind: Kind; readonly namespace: string | undefined; readonly name: string } {
  const [plural = '', second = '', third] = object.split('/');
  const kind = findKind(plural);
  invariant(kind !== undefined, () => `no kind ${plural}`);
  const namespace = third === undefined ? 'default' : second;
  return { kind, namespace: kind.namespaced ? namespace : undefined, name: third ?? second };
}

export function pathTo(object: string, subresource?: string): string {
  const { kind, namespace, name } = parse(object);
  return pathOf(kind, namespace, name, subresource);
}
