// `agnhost webhook`: an admission webhook whose path says what it does. Clients rely on the real program's markers and
// messages.
// Simplified: the real /mutating-pods and /pods/attach act only on a pod with one fixed name. These act on every pod.
import { encodeBase64 } from '../../../base/text/base64.ts';
import { REVIEW_FLAGS, type Reviewer, serveReviews } from './review-server.ts';
import { defineSubcommand } from './subcommand.ts';

type Texts = Readonly<Record<string, string>>;

interface Reviewed {
  readonly metadata?: { readonly labels?: Texts };
  readonly data?: Texts;
  readonly spec?: Partial<Record<'containers' | 'initContainers', readonly { readonly name: string }[]>>;
  /** Of a request to attach. */
  readonly stdin?: boolean;
}

interface Request {
  readonly operation: string;
  readonly name?: string;
  readonly object?: Reviewed | null;
  readonly oldObject?: Reviewed | null;
}

/** The label or data key with which an object asks for a verdict. */
const MARKER = 'webhook-e2e-test';
const UNWANTED = 'webhook-disallow';
const ALLOWED = { allowed: true };
/** Longer than any API server waits. */
const HANG_MS = 60_000;

export const webhook = defineSubcommand({
  flags: { ...REVIEW_FLAGS, 'sidecar-image': '' },
  run(process, flags) {
    const reviewers = new Map<string, Reviewer<Request>>([
      ['/always-allow-delay-5s', allowLate],
      ['/always-deny', atOnce(() => denied('this webhook denies all requests'))],
      [
        '/add-label',
        atOnce(({ object }) => adding('/metadata/labels', { ...object?.metadata?.labels, 'added-label': 'yes' })),
      ],
      ['/pods', judgePod],
      [
        '/pods/attach',
        atOnce(({ name, object }) =>
          object?.stdin === true ? denied(`attaching to pod '${name}' is not allowed`) : ALLOWED,
        ),
      ],
      ['/mutating-pods', injecting('initContainers', 'webhook-added-init-container', 'webhook-added-image')],
      ['/mutating-pods-sidecar', injecting('containers', 'webhook-added-sidecar', flags['sidecar-image'])],
      ['/configmaps', judgingData('configmap', 'key and value')],
      ['/custom-resource', judgingData('custom resource', 'data')],
      ['/mutating-configmaps', atOnce(addNextStage)],
      ['/mutating-custom-resource', atOnce(addNextStage)],
      [
        '/crd',
        atOnce(({ object }) =>
          object?.metadata?.labels?.[MARKER] === UNWANTED ? denied('the crd contains unwanted label') : ALLOWED,
        ),
      ],
    ]);
    return serveReviews(process, flags, reviewers);
  },
});

const allowLate: Reviewer<Request> = function* (_, worker) {
  yield* worker.sleep(5000);
  return ALLOWED;
};

const judgePod: Reviewer<Request> = function* ({ object }, worker) {
  const marker = object?.metadata?.labels?.[MARKER];
  if (marker === 'wait-forever') yield* worker.sleep(HANG_MS);
  const containers = object?.spec?.containers?.filter(({ name }) => name.includes(UNWANTED)) ?? [];
  const parts = [...(marker === UNWANTED ? ['label'] : []), ...containers.map(() => 'container name')];
  return parts.length === 0 ? ALLOWED : denied(parts.map((part) => `the pod contains unwanted ${part};`).join(' '));
};

/** These verdicts have a reason and no message. */
function judgingData(noun: string, part: string): Reviewer<Request> {
  return atOnce(({ operation, object, oldObject }) => {
    if (object?.data?.[MARKER] === UNWANTED)
      return { allowed: false, status: { reason: `the ${noun} contains unwanted ${part}` } };
    if (operation !== 'DELETE' || oldObject?.data?.[MARKER] !== 'webhook-nondeletable') return ALLOWED;
    return {
      allowed: false,
      status: { reason: `the ${noun} cannot be deleted because it contains unwanted key and value` },
    };
  });
}

/** Each call adds one key, so the data shows that a second webhook saw the result of the first. */
function addNextStage({ object }: Request): object {
  const reached = ['mutation-start', 'mutation-stage-1'].findLastIndex((key) => object?.data?.[key] === 'yes');
  return reached < 0 ? ALLOWED : adding(`/data/mutation-stage-${reached + 1}`, 'yes');
}

function injecting(list: 'containers' | 'initContainers', name: string, image: string): Reviewer<Request> {
  return atOnce(({ object }) => {
    if (image === '') return denied('this path needs the flag --sidecar-image');
    const present = object?.spec?.[list] ?? [];
    return present.some((each) => each.name === name)
      ? ALLOWED
      : adding(`/spec/${list}`, [...present, { name, image }]);
  });
}

function atOnce(decide: (request: Request) => object): Reviewer<Request> {
  return function* review(request) {
    return decide(request);
  };
}

function denied(message: string): object {
  return { allowed: false, status: { message } };
}

function adding(path: string, value: unknown): object {
  return { allowed: true, patchType: 'JSONPatch', patch: encodeBase64(JSON.stringify([{ op: 'add', path, value }])) };
}
