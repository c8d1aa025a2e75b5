// The logs of all pods of a workload or Service in one terminal. Each line names its pod, and new pods join by
// themselves.
import type { ObjectRef } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { Pod } from '../kube/shapes.ts';
import { textOf } from '../lab/errors.ts';
import { podsBehind } from './container-ref.ts';
import { pause } from './container-run.ts';
import { interruptible, startLog } from './log.ts';
import type { Screen, TerminalContent, TerminalContext } from './pod-terminal.ts';

interface MergedContext extends Omit<TerminalContext, 'container'> {
  readonly ref: ObjectRef;
}

const MAX_PODS = 20;
const LIST_EVERY_MS = 2000;
/** Cyan, magenta and blue. The other colours would suggest a state. */
const COLOURS = [36, 35, 34];

export function startMergedLogs(context: MergedContext, screen: Screen): TerminalContent {
  const logs = new MergedLogs(context, screen);
  logs.follow().catch((error: unknown) => {
    logs.stop();
    screen.end(textOf(error));
  });
  return interruptible(logs, screen);
}

class MergedLogs {
  readonly #context: MergedContext;
  readonly #screen: Screen;
  /** By the uid of the pod, because a StatefulSet uses its names again. */
  readonly #followed = new Map<string, readonly TerminalContent[]>();
  #joined = 0;
  #isStopped = false;
  /** The prefix of a line that has not ended yet. */
  #openLine: string | undefined;

  constructor(context: MergedContext, screen: Screen) {
    this.#context = context;
    this.#screen = screen;
  }

  stop(): void {
    this.#isStopped = true;
    this.#keepOnly([]);
  }

  async follow(): Promise<void> {
    const { api, ref, lab } = this.#context;
    const timeline = lab.state?.past?.timeline;
    let lastRemark = '';
    while (!this.#isStopped) {
      const pods = await podsBehind(api, ref);
      if (this.#isStopped) return;
      if (lab.state?.past?.timeline !== timeline)
        throw new Error('The cluster went back in time, so these logs have ended.');
      const remark = remarkOn(ref.name, pods.length);
      if (remark !== '' && remark !== lastRemark) this.#note(remark);
      lastRemark = remark;
      this.#keepOnly(pods);
      const added = pods.filter(({ metadata }) => !this.#followed.has(metadata.uid));
      for (const pod of added.slice(0, MAX_PODS - this.#followed.size)) this.#join(pod);
      await pause(LIST_EVERY_MS);
    }
  }

  #keepOnly(pods: readonly Pod[]): void {
    for (const [uid, logs] of this.#followed) {
      if (pods.some(({ metadata }) => metadata.uid === uid)) continue;
      for (const log of logs) log.stop();
      this.#followed.delete(uid);
    }
  }

  #join({ metadata: { uid, namespace = '', name: pod }, spec }: Pod): void {
    const containers = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
    const colour = COLOURS[this.#joined++ % COLOURS.length];
    const logs = containers.map(({ name: container }) => {
      const label = containers.length > 1 ? `[${pod}/${container}]` : `[${pod}]`;
      const note = (text: string): void => void (text && this.#note(`${label} ${text}`));
      const write = (text: string): void => this.#write(`\x1b[${colour}m${label}\x1b[0m `, text);
      return startLog(
        { ...this.#context, container: { namespace, pod, container } },
        { ...this.#screen, write, note, end: note },
      );
    });
    this.#followed.set(uid, logs);
  }

  #write(prefix: string, text: string): void {
    if (text === '') return;
    if (this.#openLine !== prefix) this.#endLine();
    this.#screen.write((this.#openLine === undefined ? prefix : '') + text.replace(/\n(?!$)/g, `\n${prefix}`));
    this.#openLine = text.endsWith('\n') ? undefined : prefix;
  }

  #note(text: string): void {
    this.#endLine();
    this.#screen.note(text);
  }

  #endLine(): void {
    if (this.#openLine !== undefined) this.#screen.write('\r\n');
    this.#openLine = undefined;
  }
}

function remarkOn(name: string, pods: number): string {
  if (pods === 0) return `${name} has no pods. The logs of new ones will appear here.`;
  return pods > MAX_PODS ? `This terminal follows only ${MAX_PODS} of the pods of ${name}.` : '';
}
