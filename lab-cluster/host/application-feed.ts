// Sends the changes of the Application picture while the cluster view shows it. Links, pods and traffic each have their
// own pace, so that together they take a small share of the time, whatever the size of the cluster.
import { deepEqual } from '../api/shared/object/equal-and-clone.ts';
import type { Diagram, Traffic } from '../pictures/diagram-types.ts';
import { deltaOf } from '../pictures/diagram-delta.ts';
import type { Looks } from '../pictures/legend/looks.ts';
import { disclosureOf } from '../cluster/observe/secrecy.ts';
import type { DiagramBasis } from '../cluster/observe/observe-diagram.ts';
import { hasFailedRequests, trafficAt } from '../cluster/observe/observe-traffic.ts';
import type { Cluster, Verdicts } from '../index.ts';
import { Backlog } from './backlog.ts';
import type { LabFeature } from './lab-feature.ts';
import type { Cursor } from './lab-messages.ts';
import type { Lab } from './lab.ts';
import { PacedValue } from './paced-value.ts';
import { instantOf } from './picture-feed.ts';
import { VerdictFeed } from './verdict-feed.ts';

const FRAME_MS = 16;
/** How often rates are counted again, and problems that time alone can change. */
const TICK_MS = 500;

export class ApplicationFeed implements LabFeature {
  readonly #lab: Lab;
  #isOn = false;
  #isOnlyForFailures = false;
  #hasFailures = new PacedValue<boolean>(TICK_MS);
  #cursor: Cursor = { at: 'live' };
  #stages = newStages();
  #verdicts: Verdicts | undefined;
  #sent: { readonly diagram: Diagram; readonly traffic: Traffic } | undefined;
  #later: { readonly atMs: number; readonly cancel: () => void } | undefined;
  #looks: Looks | undefined;

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  /**
   * The first event follows at once, and has the whole diagram. With `onlyForFailures`, events come only while calls
   * fail, and once after.
   */
  follow(on: boolean, cursor: Cursor, { onlyForFailures }: { readonly onlyForFailures: boolean }): void {
    this.#isOn = on;
    this.#isOnlyForFailures = onlyForFailures;
    this.#cursor = cursor;
    this.onEnd();
  }

  beforeStart(): void {
    this.#looks = undefined;
  }

  /** After a rewind, each workload looks as before. */
  onCluster(cluster: Cluster): void {
    cluster.diagrams.looks.keep(this.#looks ?? []);
    this.#looks = cluster.diagrams.looks.all;
    this.onEnd();
  }

  onEnd(): void {
    this.#later?.cancel();
    this.#later = undefined;
    this.#stages = newStages();
    this.#hasFailures = new PacedValue(TICK_MS);
    this.#sent = undefined;
  }

  afterChange(cluster: Cluster): void {
    if (!this.#isOn || (this.#sent !== undefined && (this.#lab.isBooting || this.#lab.isPreparing))) return;
    if (this.#lab.feature(Backlog).isFull) return;
    if (!this.#isOnlyForFailures || this.#mayFail(cluster)) this.#update(cluster);
  }

  #mayFail(cluster: Cluster): boolean {
    if (Object.values(this.#sent?.traffic ?? {}).some(({ failed }) => failed > 0)) return true;
    const nowMs = (): number => this.#lab.platform.nowMs();
    const timeUs = instantOf(this.#cursor, cluster.nowUs);
    const isCounting = timeUs === undefined && hasRecentRequests(cluster);
    const inputs = [timeUs ?? cluster.parts.packets.requests.count];
    const mayFail = this.#hasFailures.get(
      inputs,
      () => hasFailedRequests(cluster.parts, timeUs),
      nowMs,
      isCounting ? cluster.nowUs : undefined,
    );
    this.#askAgain(isCounting && !this.#lab.pace.paused ? nowMs() + TICK_MS : this.#hasFailures.dueMs);
    return mayFail;
  }

  #update(cluster: Cluster): void {
    const nowMs = (): number => this.#lab.platform.nowMs();
    const stages = this.#stages;
    const timeUs = instantOf(this.#cursor, cluster.nowUs);
    const isLive = timeUs === undefined;
    const stored = isLive ? `${cluster.revision} ${cluster.lifeCount}` : timeUs;
    const verdicts = this.#lab.feature(VerdictFeed).at(cluster, timeUs);
    // The verdicts have just built the model, so a basis costs little now. It must not be older than they are.
    if (verdicts !== this.#verdicts || disclosureOf(cluster) !== stages.basis.value?.disclosure) stages.basis.expire();
    this.#verdicts = verdicts;
    const calls = isLive ? cluster.parts.application.callsVersion : 0;
    const basis = stages.basis.get(
      [stored, calls],
      () => cluster.diagrams.basisAt(timeUs, verdicts, isLive ? stages.basis.value : undefined),
      nowMs,
      isLive && stages.basis.value?.dependsOnTime === true ? cluster.nowUs : undefined,
    );
    const diagram = stages.diagram.get([stored, basis], () => cluster.diagrams.at(timeUs, basis), nowMs);
    const isCounting = isLive && (Object.keys(stages.traffic.value ?? {}).length > 0 || hasRecentRequests(cluster));
    const requests = isLive ? cluster.parts.packets.requests.count : 0;
    const traffic = stages.traffic.get(
      [requests, basis.application],
      () => trafficAt(cluster.parts, diagram, timeUs),
      nowMs,
      isCounting ? cluster.nowUs : undefined,
    );
    this.#send(diagram, traffic);
    const ticks =
      isLive && !this.#lab.pace.paused && (basis.dependsOnTime || isCounting || Object.keys(traffic).length > 0);
    this.#askAgain(
      Math.min(
        ...Object.values(stages).map(({ dueMs }) => dueMs),
        ticks ? nowMs() + TICK_MS : Number.POSITIVE_INFINITY,
      ),
    );
  }

  #send(diagram: Diagram, traffic: Traffic): void {
    const sent = this.#sent;
    if (sent?.diagram === diagram && sent.traffic === traffic) return;
    this.#sent = { diagram, traffic };
    const delta = sent?.diagram === diagram ? undefined : deltaOf(sent?.diagram, diagram, deepEqual);
    if (delta === undefined && deepEqual(sent?.traffic, traffic)) return;
    this.#lab.post({ event: 'application', delta: delta ?? { source: diagram.source }, traffic, cursor: this.#cursor });
  }

  #askAgain(atMs: number): void {
    if (atMs >= (this.#later?.atMs ?? Number.POSITIVE_INFINITY)) return;
    this.#later?.cancel();
    const { platform } = this.#lab;
    const cancel = platform.after(Math.max(1, atMs - platform.nowMs()), () => {
      this.#later = undefined;
      // An idle cluster moves its clock only when it is asked for.
      if (this.#lab.current() !== undefined) this.#lab.afterChange();
    });
    this.#later = { atMs, cancel };
  }
}

/** A request that has no answer yet will count when it ends or stalls. */
function hasRecentRequests({ parts, nowUs }: Cluster): boolean {
  for (const _ of parts.packets.requests.since(nowUs - 60_000_000)) return true;
  return false;
}

function newStages(): { basis: PacedValue<DiagramBasis>; diagram: PacedValue<Diagram>; traffic: PacedValue<Traffic> } {
  return { basis: new PacedValue(FRAME_MS), diagram: new PacedValue(FRAME_MS), traffic: new PacedValue(TICK_MS / 2) };
}
