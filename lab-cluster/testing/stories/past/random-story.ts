// Draws the life of one workload as kubectl commands: valid edits, at most one planted fault, and more edits. Equal
// seeds, equal stories.
import { createRng } from '../../../base/sim/rng.ts';
import type { Rng } from '../../../base/sim/sim.ts';
import {
  FAULTS,
  helper,
  mounted,
  type PlantedFault,
  type PodPart,
  SERVE,
  shell,
  sidecar,
  type StoryKind,
} from './planted-faults.ts';
import { DISK, type Draft, draftManifest, rollsOut, updateCommand, writeCommand } from './story-manifest.ts';

export interface StoryStep {
  /** One kubectl command, for a shell. */
  readonly command: string;
  /** The time until the next step. */
  readonly seconds: number;
}

export interface RandomStory {
  readonly title: string;
  readonly kubernetes: '1.34' | 'latest';
  readonly kind: StoryKind;
  /** These create the workload `web` in the namespace `default`, and change it. Nothing is wrong yet. */
  readonly past: readonly StoryStep[];
  readonly fault: PlantedFault | undefined;
  /** These plant the fault, and go on editing. */
  readonly trouble: readonly StoryStep[];
  /** Ends the fault, and keeps all valid edits. */
  readonly repair: string;
  /** OnDelete, a partition or a pause keeps the template from some pods. */
  readonly isHeld: boolean;
  /** The manifest with all valid edits. */
  readonly wanted: Draft;
  /** The user takes a rollback if one is offered, and does not repair by hand. */
  readonly takesRollback: boolean;
}

const KINDS: readonly StoryKind[] = [
  'Deployment',
  'Deployment',
  'StatefulSet',
  'StatefulSet',
  'StatefulSet',
  'DaemonSet',
  'Job',
  'Pod',
];
const PASSING_PROBE = { exec: shell('true'), periodSeconds: 10 };
const EXTRAS: readonly PodPart[] = [
  { pod: { initContainers: [helper('setup', 'sleep 1')] } },
  { pod: { initContainers: [sidecar('logs', 'exec sleep 36000')] } },
  { app: { readinessProbe: PASSING_PROBE } },
  { app: { startupProbe: PASSING_PROBE } },
  { app: { lifecycle: { preStop: { sleep: { seconds: 2 } } } } },
  { app: { lifecycle: { postStart: { exec: shell('sleep 1') } } } },
];
const FAULT_SECONDS = 110;

const oneOf = <T>(rng: Rng, choices: readonly T[]): T => choices[rng.below(choices.length)] as T;

export function randomStory(seed: number): RandomStory {
  const rng = createRng(0, createRng(seed, 'story').uuid());
  const kind = oneOf(rng, KINDS);
  const possible = Object.entries(FAULTS).filter(([, { notFor }]) => !notFor?.includes(kind));
  const [name, fault] = rng.unit() < 0.85 ? oneOf(rng, possible) : ['no fault', undefined];
  const author = new Author(rng, kind);
  const neverWorked = fault !== undefined && rng.unit() < 0.2;
  if (!neverWorked) {
    author.write();
    author.editSometimes(3);
  }
  const isHeld = !neverWorked && rollsOut(kind) && rng.unit() < 0.35;
  if (isHeld) author.hold();
  const past = author.takeSteps();
  if (fault !== undefined) author.plant(fault);
  const kubernetes = seed % 2 === 0 ? '1.34' : 'latest';
  return {
    title: `${seed}: ${kind} on ${kubernetes}, ${name}`,
    kubernetes,
    kind,
    past,
    fault,
    trouble: author.takeSteps(),
    repair: fault?.repair ?? updateCommand(author.draft),
    isHeld,
    wanted: author.draft,
    takesRollback: rng.unit() < 0.6,
  };
}

/** Writes the steps, and keeps the user's manifest in line with them. */
class Author {
  /** Without the fault. */
  draft: Draft;
  readonly #rng: Rng;
  readonly #target: string;
  readonly #steps: StoryStep[] = [];
  #fault: PlantedFault | undefined;
  #exists = false;
  #isHeld = false;

  constructor(rng: Rng, kind: StoryKind) {
    this.#rng = rng;
    this.#target = `${kind.toLowerCase()}/web`;
    const parts = EXTRAS.filter(() => rng.unit() < 0.2);
    if (kind === 'Job') parts.push({ pod: { restartPolicy: oneOf(rng, ['Never', 'OnFailure']) } });
    else if (rng.unit() < 0.2) parts.push({ pod: { containers: [helper('agent', SERVE)] } });
    this.draft = { kind, spec: randomSpec(rng, kind), parts, image: 'nginx:1.26', edit: 0 };
    this.#add('kubectl create configmap settings --from-literal=COLOR=red', 1);
    if (kind === 'StatefulSet') this.#add('kubectl create service clusterip web --clusterip=None', 1);
    if (rng.unit() < 0.25) this.#add('kubectl create pdb web --selector=app=web --max-unavailable=1', 1);
    if (rng.unit() < 0.5) this.#addClaim();
  }

  takeSteps(): readonly StoryStep[] {
    return this.#steps.splice(0);
  }

  write(seconds = 45): void {
    const draft = { ...this.draft, parts: [...this.draft.parts, this.#fault ?? {}] };
    this.#add(this.#exists ? updateCommand(draft) : writeCommand('apply', draftManifest(draft)), seconds);
    this.#exists = true;
  }

  hold(): void {
    const { kind } = this.draft;
    const isPartitioned = kind === 'StatefulSet' && this.#rng.unit() < 0.5;
    const updateStrategy = isPartitioned
      ? { rollingUpdate: { partition: 1 } }
      : { type: 'OnDelete', rollingUpdate: null };
    const patch = `kubectl patch ${this.#target} -p '${JSON.stringify({ spec: { updateStrategy } })}'`;
    this.#add(kind === 'Deployment' ? `kubectl rollout pause ${this.#target}` : patch, 5);
    this.#isHeld = true;
    this.editSometimes(2);
  }

  plant(fault: PlantedFault): void {
    this.#fault = fault;
    const { command, seconds = FAULT_SECONDS } = fault;
    if (command !== undefined) this.#add(command, 5);
    if (command !== undefined && this.#exists && rollsOut(this.draft.kind))
      this.#add('kubectl delete pods -l app=web', seconds);
    else this.write(seconds);
    if (this.#rng.unit() < 0.4) this.#setVariable(seconds);
  }

  editSometimes(most: number): void {
    const ofAll = [() => this.#setVariable(), () => this.#setImage()];
    const ofRolling = [() => this.#scale(), () => this.#add('kubectl delete pods -l app=web')];
    const ofUnheld = [() => this.#add(`kubectl rollout restart ${this.#target}`), () => this.#tryAndUndo()];
    const edits = rollsOut(this.draft.kind) ? [...ofAll, ...ofRolling, ...(this.#isHeld ? [] : ofUnheld)] : ofAll;
    for (let left = this.#rng.below(most + 1); left > 0; left--) oneOf(this.#rng, edits)();
  }

  #setVariable(seconds?: number): void {
    this.draft = { ...this.draft, edit: this.draft.edit + 1 };
    if (rollsOut(this.draft.kind)) this.#add(`kubectl set env ${this.#target} -c app EDIT=${this.draft.edit}`, seconds);
    else this.write(seconds);
  }

  #setImage(): void {
    this.draft = { ...this.draft, image: this.draft.image === 'nginx:1.27' ? 'nginx:1.28' : 'nginx:1.27' };
    if (this.draft.kind === 'Job') this.write();
    else this.#add(`kubectl set image ${this.#target} app=${this.draft.image}`);
  }

  #scale(): void {
    if (this.draft.kind === 'DaemonSet') return;
    const replicas = 1 + this.#rng.below(3);
    this.draft = { ...this.draft, spec: { ...this.draft.spec, replicas } };
    this.#add(`kubectl scale ${this.#target} --replicas=${replicas}`);
  }

  #tryAndUndo(): void {
    this.#add(`kubectl set env ${this.#target} -c app TRIAL=1`, oneOf(this.#rng, [12, 30]));
    this.#add(`kubectl rollout undo ${this.#target}`);
  }

  #addClaim(): void {
    const { kind, spec, parts } = this.draft;
    const claim = { metadata: { name: 'data' }, spec: DISK };
    const { pod = {}, app = {} } = mounted('data', { persistentVolumeClaim: { claimName: 'data' } });
    if (kind === 'StatefulSet')
      this.draft = { ...this.draft, spec: { ...spec, volumeClaimTemplates: [claim] }, parts: [...parts, { app }] };
    if (kind !== 'Pod') return;
    this.#add(writeCommand('apply', { apiVersion: 'v1', kind: 'PersistentVolumeClaim', ...claim }), 1);
    this.draft = { ...this.draft, parts: [...parts, { pod, app }] };
  }

  #add(command: string, seconds = 45): void {
    this.#steps.push({ command, seconds });
  }
}

function randomSpec(rng: Rng, kind: StoryKind): object {
  const minReadySeconds = oneOf(rng, [0, 0, 0, 4]);
  const replicas = oneOf(rng, [1, 2, 2, 3]);
  switch (kind) {
    case 'Deployment': {
      const strategy = oneOf(rng, [
        undefined,
        { type: 'Recreate' },
        { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } },
      ]);
      return { replicas, minReadySeconds, strategy, progressDeadlineSeconds: oneOf(rng, [600, 90]) };
    }
    case 'StatefulSet':
      return {
        replicas,
        minReadySeconds,
        serviceName: 'web',
        podManagementPolicy: oneOf(rng, ['OrderedReady', 'OrderedReady', 'Parallel']),
      };
    case 'Job':
      return {
        backoffLimit: rng.below(3),
        ...oneOf(rng, [{}, { completions: 2 }, { completions: 2, parallelism: 2 }]),
      };
    default:
      return { minReadySeconds };
  }
}
