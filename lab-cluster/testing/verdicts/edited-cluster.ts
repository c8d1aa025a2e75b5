// Runs a random application, applies its edit, and asks about it with the commands that a user has.
import { isDeepStrictEqual } from 'node:util';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { stepCommand } from '../../base/text/remedy.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { flowOf } from '../../cluster/observe/observe-flow.ts';
import type { ProblemReport, Risk, RootProblem } from '../../cluster/observe/problem-report.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { answerText, requestOf } from '../../features/runner/answers.ts';
import { ask } from '../../features/runner/ask.ts';
import { type EntranceProbe, entranceProbes, loginProbes } from '../../features/runner/probes.ts';
import type { RequestCause } from '../../pictures/request/cause-types.ts';
import { bootedCluster } from '../fixtures/boot.ts';
import { INSTALL_INGRESS } from '../random-applications.ts';
import type { RandomEdit } from './random-edits.ts';

/** What `kubelab packet` has printed, and what `kubelab flow` and the request's card then say. */
export interface TracedRequest {
  readonly packet: string;
  readonly flow: { readonly type: string; readonly object?: string } | undefined;
  readonly card: RequestCause | undefined;
}

export type Listed = RootProblem | Risk;

export interface Repairs {
  readonly commands: readonly string[];
  /** All that `why` has listed on the way. */
  readonly listed: readonly Listed[];
  readonly isRepaired: boolean;
}

/** The page of an unknown image names its pod. */
const POD_NAME = /\bapp-\w+-\w{5}\b/g;
/** A probe can take this long to restart its container twice. */
const SETTLE = 'sleep 100';
/** Two changed fields can each need a repair and a restart. */
const MAX_REPAIRS = 4;

const listOf = (items: readonly KubeObject[]): string => JSON.stringify({ apiVersion: 'v1', kind: 'List', items });

export class EditedCluster {
  readonly cluster: Cluster;
  readonly #shell: ScriptRunner;
  readonly #edit: RandomEdit;
  /** Visitors keep the address that they know. */
  readonly #visit: EntranceProbe;
  readonly #original: unknown;

  /** Throws an error unless the application works before its edit. */
  constructor(edit: RandomEdit, kubernetes: string) {
    this.cluster = bootedCluster({ addons: true, kubernetes });
    this.#edit = edit;
    this.#shell = new ScriptRunner(this.cluster, {
      files: { 'before.json': listOf(edit.before), 'after.json': listOf(edit.after) },
    });
    this.run(`${edit.hasIngress ? INSTALL_INGRESS : 'true'}; kubectl apply -f before.json; sleep 60`);
    const entrance = this.cluster.objectAt(
      edit.hasIngress ? 'ingresses/default/shop' : 'services/default/front',
    ) as KubeObject;
    this.#visit = entranceProbes(entrance)[0] as EntranceProbe;
    this.#original = this.#answers();
    if (this.report().problems.length > 0)
      throw new Error(`The application does not work at first: ${this.run('kubelab why')}`);
  }

  /** Programs read their settings at their start, so a user restarts them after changing a ConfigMap or a Secret. */
  applyEdit(): void {
    const readers = this.#edit.changed.flatMap(({ object: { kind, metadata } }) => {
      if (kind === 'Secret') return ['app'];
      return kind === 'ConfigMap' ? [metadata.name] : [];
    });
    this.run(
      [
        'kubectl apply -f after.json',
        ...readers.map((name) => `sleep 40; kubectl rollout restart deployment ${name}`),
        SETTLE,
      ].join('\n'),
    );
  }

  run(script: string): string {
    return this.#shell.run(script).output;
  }

  report(): ProblemReport {
    return this.cluster.problemReport() as ProblemReport;
  }

  listed(): readonly Listed[] {
    const { problems, risks } = this.report();
    return [...problems, ...risks];
  }

  /** Whether the page and the logins get the answers that they got before the edit, and `why` lists no problem. */
  worksAsBefore(): boolean {
    const isSame = isDeepStrictEqual(this.#answers(), this.#original);
    this.run('sleep 5');
    return isSame && this.report().problems.length === 0;
  }

  trace(): TracedRequest {
    const target = this.#edit.hasIngress ? 'ingress/shop --host shop.example.com' : 'service/front --port 80';
    const packet = this.run(`kubelab packet ${target} --path /`);
    const { id, cause } = JSON.parse(this.run('kubelab flow --format json || true').replace(/^[^{].*/s, '{}'));
    const card = cause && flowOf(this.cluster, id).path?.failure?.cause;
    this.run('sleep 5');
    return { packet, flow: cause, card };
  }

  /** Carries out the typed advice of `why` until the application works as before, or no advice is left. */
  followAdvice(): Repairs {
    const commands: string[] = [];
    const listed: Listed[] = [];
    while (commands.length < MAX_REPAIRS) {
      const present = this.listed();
      listed.push(...present);
      const remedy = present.find((each) => each.remedy !== undefined)?.remedy;
      if (remedy === undefined) break;
      commands.push(remedy.steps.map(stepCommand).join('; '));
      this.run(`${commands.at(-1)}; ${SETTLE}`);
      if (this.worksAsBefore()) return { commands, listed, isRepaired: true };
    }
    return { commands, listed, isRepaired: false };
  }

  #answers(): unknown {
    const model = this.cluster.parts.application.at();
    const clients = model.around.ofKind('Deployment').filter(({ metadata }) => metadata.name === 'app');
    const [page, ...logins] = ask(this.cluster, [this.#visit, ...loginProbes(clients, model)]).values();
    const refused = logins.filter(
      (login) => requestOf(login).fault !== undefined || requestOf(login).loss !== undefined,
    );
    return [page && answerText(page), page?.last.response?.body?.replace(POD_NAME, 'POD'), refused.map(answerText)];
  }
}
