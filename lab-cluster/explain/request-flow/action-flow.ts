// Turns the trace into the numbered steps that the cluster view plays. One Apply leaves hundreds of spans. This file
// collects those that it caused, folds related ones into about a dozen steps, and ends with a verdict.
import type { SpanId } from '../../base/sim/sim.ts';
import type { Flow, FlowStep } from '../../pictures/flow-types.ts';
import { episodeTitle, metricsTitle } from '../view-model/episode.ts';
import type { UserAction } from '../view-model/user-action.ts';
import type { SpanRow } from '../view-model/picture-types.ts';
import type { StepDraft } from './step-rule.ts';
import { observed } from './step-rules/observed.ts';
import { withCaveats, withoutNeedlessCaveat } from './caveats.ts';
import { spansAround, spansOfAction } from './collect-spans.ts';
import { commandStep, type ReadingCommand } from './command-step.ts';
import { withDirectWrite } from './direct-write.ts';
import { endingOf } from './ending/ending.ts';
import type { FlowSource } from './flow-source.ts';
import { foldSteps, stepOf } from './fold-steps.ts';
import { inputStep } from './input-step.ts';
import { withSubjects } from './map-subjects.ts';
import { everyMessageOf } from './every-message.ts';
import { hasArrow } from './messages.ts';
import { mainRequest, requestSteps } from './request-steps.ts';
import { endOf, type SpanTree } from './span-tree.ts';
import { usageRead } from '../../components/apiserver/decisions.ts';
import { foldedOpening } from './opening.ts';
import { summaryOf } from './changes/headline.ts';
import { workloadOfFlow } from './flow-workload.ts';

/** The file that Get Started applies. */
const SAMPLE = 'first-app.yaml';
/** Spans are folded until the flow has about this many steps. */
const USUAL_STEPS = 12;
/** A client sends the next object of a file within this time. */
const SENDING_US = 500_000;
const MAX_MESSAGES = 2000;

interface Options {
  /** The click or command whose requests the flow follows. */
  readonly action?: UserAction | undefined;
  /** A command that only reads, such as `kubectl get`. */
  readonly command?: ReadingCommand | undefined;
  /**
   * True if the caller will not ask again. The flow then ends with the verdict of this instant, even if the cluster is
   * still working.
   */
  readonly hasEnded?: boolean | undefined;
  /** Whether to add an arrow for each single message, for the unfolded sequence diagram. */
  readonly everyMessage?: boolean | undefined;
}

/**
 * The root is usually an input of the user. It can also be any component's span, if the user asked why that happened.
 */
export function actionFlow(
  source: FlowSource,
  root: SpanId,
  { action, command, everyMessage, hasEnded = false }: Options,
): Flow {
  const span = source.span(root);
  if (span === undefined)
    return { kind: 'action', root, title: 'no longer in the trace', startUs: 0, steps: [], isTruncated: true };
  const isInput = span.kind === 'input';
  const inputs = (action ?? command)?.roots ?? [root];
  const tree = isInput ? spansOfAction(source, span, inputs) : spansAround(source, span);

  const usualDrafts = draftSteps(tree, { action, command });
  const drafts = isInput ? usualDrafts : withFocus(tree, span, usualDrafts);
  const ending = endingOf(tree, drafts, { hasEnded, error: action?.error });
  const allDrafts = ending ? [...drafts, ending.step] : drafts;
  const steps = withSubjects(tree, numbered(withCaveats(allDrafts))).map(withoutNeedlessCaveat);

  // If the first steps were routine, they are shown as one. Only a newcomer's first sample shows each of them.
  const isSample = createsSample(tree, action);
  const opening = isSample ? undefined : foldedOpening(steps);
  const summary = ending && summaryOf(allDrafts, ending.changes);
  const workload = isInput ? workloadOfFlow(tree, steps) : undefined;
  const arrows = everyMessage === true ? tree.spans.filter((each) => hasArrow(tree, each)) : undefined;
  return {
    kind: 'action',
    root,
    title: action?.name ?? rootTitle(tree, span),
    startUs: (tree.spans[0] ?? span).startUs,
    ...summary,
    steps,
    ...(opening && { opening }),
    ...(isSample && { isSample }),
    ...(workload && { workload }),
    ...(arrows && { everyMessage: everyMessageOf(tree, arrows.slice(0, MAX_MESSAGES), steps) }),
    isTruncated: (arrows?.length ?? 0) > MAX_MESSAGES,
  };
}

/** The steps of the request itself come first. All other spans are folded into the steps that are left. */
function draftSteps(tree: SpanTree, options: Options): readonly StepDraft[] {
  const opening = openingSteps(tree, options);
  const usedSpans = new Set(opening.flatMap(({ spans }) => spans));
  return [...opening, ...foldSteps(tree, usedSpans, USUAL_STEPS - opening.length)];
}

function createsSample(tree: SpanTree, action: UserAction | undefined): boolean {
  return action?.file?.name.endsWith(SAMPLE) === true && tree.userWrites()[0]?.verb === 'create';
}

/**
 * Numbers the steps. The replay's clock never runs backwards, so a step that happened before the previous one keeps its
 * time in `ownUs`.
 */
export function numbered(drafts: readonly StepDraft[]): readonly FlowStep[] {
  let atUs = 0;
  return drafts.map(({ note, change: _change, shownUs: _shownUs, isAssumed: _isAssumed, ...draft }, index) => {
    atUs = Math.max(atUs, draft.atUs);
    const messages = draft.messages.toSorted((one, other) => one.timeUs - other.timeUs);
    return {
      ...draft,
      number: index + 1,
      atUs,
      ...(draft.atUs < atUs && { ownUs: draft.ownUs ?? draft.atUs }),
      messages,
      ...(note && { note }),
    };
  });
}

/**
 * The way of the main request from kubectl through the API server into etcd. An input without a request, such as a
 * fault, has its own step.
 */
function openingSteps(tree: SpanTree, { action, command }: Options): readonly StepDraft[] {
  const inputs = tree.spans.filter(({ kind }) => kind === 'input');
  const requests = inputs
    .flatMap((input) => tree.children(input, 'request'))
    .filter(({ component }) => component === 'kubectl');
  const main = mainRequest(tree, requests);
  if (main === undefined)
    return inputs.slice(0, 1).flatMap((input) => withDirectWrite(tree, input, inputStep(tree, input)));
  if (command) return [...requestSteps(tree, main), ...commandStep(tree, command)];
  const hasFinishedSending = tree.source.nowUs - (inputs.at(-1)?.startUs ?? 0) > SENDING_US;
  // The number of the file's objects that never became a request.
  const unsent = action?.file !== undefined && hasFinishedSending ? action.file.objects - action.roots.length : 0;
  return requestSteps(tree, main, { action, unsent, others: requests.filter((request) => request !== main) });
}

/** The span that the user asked for is a step, even if it is routine. */
function withFocus(tree: SpanTree, focus: SpanRow, drafts: readonly StepDraft[]): readonly StepDraft[] {
  const request = [focus, tree.get(focus.cause)].find((span) => span?.kind === 'request');
  const related = [focus.id, request?.id, request?.cause];
  if (drafts.some(({ spans }) => spans.some((id) => related.includes(id)))) return drafts;
  const own = request
    ? requestSteps(tree, request)
    : [stepOf(tree, observed, [{ span: focus, topic: '', writes: [], atUs: endOf(focus) }])];
  const later = drafts.findIndex(({ span }) => (tree.get(span)?.startUs ?? 0) > focus.startUs);
  return drafts.toSpliced(later < 0 ? drafts.length : later, 0, ...own);
}

function rootTitle(tree: SpanTree, root: SpanRow): string {
  const isMetrics = root.verb === 'get' && tree.spans.some((span) => tree.facts(span, usageRead));
  return isMetrics ? metricsTitle(root) : episodeTitle(root, tree.source.catalog);
}
