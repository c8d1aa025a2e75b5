// Pulls an image to the node. Follows the pull policy, pulls one image at a time, backs off after failures, records
// events.
// Models pkg/kubelet/images/image_manager.go.
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import { noteDeadline } from '../../../base/sim/deadlines.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { imageNameProblem, readImageTag } from '../../../api/core/pod/image-reference.ts';
import { slot } from '../../../base/sim/machine.ts';
import { goDuration } from '../../../base/text/duration.ts';
import type { EventRecorder } from '../../client/event-recorder.ts';
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import { type PullRecord, recordInPod } from '../pod-records.ts';
import type { CriImage, PullRequest } from '../runtime/cri.ts';
import { BackOff } from '../../client/back-off.ts';
import type { WaitingReason } from './container-status.ts';
import type { RuntimeClient } from './runtime-client.ts';

const FIRST_BACK_OFF_MS = 10_000;
const MAX_BACK_OFF_MS = 300_000;
const ANONYMOUS = '';

export type ImageResult =
  { readonly ok: true; readonly image: CriImage; readonly pulled: boolean } | ({ readonly ok: false } & WaitingReason);

export interface ImageRequest {
  readonly pod: Pod;
  readonly wanted: {
    readonly image: string;
    readonly policy: Container['imagePullPolicy'];
    /** `spec.containers{web}`: the part of the pod that events refer to. Absent for a volume. */
    readonly fieldPath?: string;
  };
  readonly credentials: Omit<PullRequest, 'image'>;
  /** Called before the pull of an image that the node lacks. */
  readonly onDownload: () => void;
}

export class ImagePuller {
  readonly #sim: Sim;
  readonly #runtime: RuntimeClient;
  readonly #recorder: EventRecorder;
  readonly #onPulled: () => void;
  readonly #backOff = new BackOff(FIRST_BACK_OFF_MS, MAX_BACK_OFF_MS);
  readonly #lastErrors = new Map<string, string>();
  readonly #waitingPulls: ((value: unknown) => void)[] = [];
  #pulling = false;

  /** Calls `onPulled` when the images on the node have changed. */
  constructor(sim: Sim, runtime: RuntimeClient, recorder: EventRecorder, onPulled: () => void) {
    this.#sim = sim;
    this.#runtime = runtime;
    this.#recorder = recorder;
    this.#onPulled = onPulled;
  }

  *ensure(ctx: Context, request: ImageRequest): Task<ImageResult> {
    const { image: name, policy = 'IfNotPresent' } = request.wanted;
    if (readImageTag(name) === undefined) {
      const message = `Failed to apply default image tag "${name}": couldn't parse image name "${name}": ${imageNameProblem(name)}`;
      this.#recordEvent(ctx, request, 'Warning', 'InspectFailed', message);
      return { ok: false, reason: 'InvalidImageName', message };
    }
    const status = yield* this.#runtime.call(ctx, 'ImageStatus', { image: name });
    if (!status.ok)
      return {
        ok: false,
        reason: 'ImageInspectError',
        message: `Failed to inspect image "${name}": ${status.message}`,
      };
    const present = status.value;
    if (present !== undefined && policy !== 'Always' && this.#mayUse(present, request)) {
      const access = this.#checksLogins ? ' and can be accessed by the pod' : '';
      this.#recordEvent(
        ctx,
        request,
        'Normal',
        'Pulled',
        `Container image "${name}" already present on machine${access}`,
      );
      return { ok: true, image: present, pulled: false };
    }
    if (policy === 'Never') {
      const message = `Container image "${name}" is not present with pull policy of Never`;
      this.#recordEvent(ctx, request, 'Warning', 'ErrImageNeverPull', message);
      return { ok: false, reason: 'ErrImageNeverPull', message };
    }
    const key = `${request.pod.metadata.uid}_${name}`;
    if (this.#backOff.isWaiting(key, this.#sim.clock.nowUs)) {
      const text = `Back-off pulling image "${name}"`;
      this.#recordEvent(ctx, request, 'Normal', 'BackOff', text);
      return {
        ok: false,
        reason: 'ImagePullBackOff',
        message: `${text}: ErrImagePull: ${this.#lastErrors.get(key) ?? ''}`,
      };
    }
    this.#recordEvent(ctx, request, 'Normal', 'Pulling', `Pulling image "${name}"`);
    if (present === undefined) request.onDownload();
    return yield* this.#pull(ctx, request, name, key);
  }

  get #checksLogins(): boolean {
    return releaseOf(this.#sim).has('KubeletEnsureSecretPulledImages');
  }

  /** By image: the logins with which it was pulled. They outlast the kubelet. */
  get #pullRecords(): Map<string, Set<string>> {
    return slot(this.#sim.machine.disk, 'pullRecords', () => new Map());
  }

  /**
   * If only pods with a login have pulled an image, other pods must ask the registry themselves. Models
   * MustAttemptImagePull.
   */
  #mayUse({ ref }: CriImage, request: ImageRequest): boolean {
    const logins = this.#checksLogins ? this.#pullRecords.get(ref) : undefined;
    return logins === undefined || logins.has(ANONYMOUS) || logins.has(loginsOf(request));
  }

  *#pull(ctx: Context, request: ImageRequest, name: string, key: string): Task<ImageResult> {
    const requestedUs = this.#sim.clock.nowUs;
    const record: PullRecord = { kind: 'pull', name, atUs: requestedUs, untilUs: undefined, hasFailed: false };
    recordInPod(this.#sim, request.pod.metadata.uid, record);
    yield* this.#takeTurn();
    const beganUs = this.#sim.clock.nowUs;
    const pulled = yield* this.#runtime.call(ctx, 'PullImage', { image: name, ...request.credentials });
    this.#endTurn();
    const nowUs = this.#sim.clock.nowUs;
    record.untilUs = nowUs;
    record.hasFailed = !pulled.ok;
    if (!pulled.ok) {
      this.#backOff.next(key, nowUs, nowUs);
      const delayMs = this.#backOff.delayMs(key);
      recordInPod(this.#sim, request.pod.metadata.uid, {
        kind: 'back-off',
        name,
        atUs: nowUs,
        before: 'pull',
        delayMs,
      });
      const atUs = nowUs + delayMs * 1000;
      noteDeadline(this.#sim, { kind: 'retry', object: `pods/${keyOf(request.pod)}`, sinceUs: nowUs, atUs });
      this.#lastErrors.set(key, pulled.message);
      this.#recordEvent(ctx, request, 'Warning', 'Failed', `Failed to pull image "${name}": ${pulled.message}`);
      return { ok: false, reason: 'ErrImagePull', message: pulled.message };
    }
    const { ref } = pulled.value;
    if (this.#checksLogins) this.#pullRecords.set(ref, new Set(this.#pullRecords.get(ref)).add(loginsOf(request)));
    this.#backOff.forget(key);
    this.#lastErrors.delete(key);
    const took = goDuration((nowUs - beganUs) / 1000);
    const waited = goDuration((nowUs - requestedUs) / 1000);
    const size = `Image size: ${pulled.value.sizeBytes} bytes.`;
    this.#recordEvent(
      ctx,
      request,
      'Normal',
      'Pulled',
      `Successfully pulled image "${name}" in ${took} (${waited} including waiting). ${size}`,
    );
    this.#onPulled();
    return { ok: true, image: pulled.value, pulled: true };
  }

  /** Waits until all earlier pulls have finished. */
  *#takeTurn(): Task<void> {
    if (this.#pulling) yield (resume) => this.#waitingPulls.push(resume);
    this.#pulling = true;
  }

  #endTurn(): void {
    const next = this.#waitingPulls.shift();
    if (next === undefined) this.#pulling = false;
    else next(undefined);
  }

  #recordEvent(
    ctx: Context,
    { pod, wanted: { fieldPath } }: ImageRequest,
    type: 'Normal' | 'Warning',
    reason: string,
    message: string,
  ): void {
    this.#recorder.event(ctx, pod, type, reason, message, fieldPath === undefined ? {} : { fieldPath });
  }
}

function loginsOf({ credentials: { logins } }: ImageRequest): string {
  return logins === undefined ? ANONYMOUS : JSON.stringify(logins);
}
