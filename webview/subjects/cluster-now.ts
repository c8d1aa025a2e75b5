// The live cluster: a client that waits, else its problems one by one, else what the newest request led to.
import { withPageLabels } from '../../lab-cluster/base/text/manual-reference.ts';
import { applicationColumns } from '../application/application-columns.ts';
import { objectActions } from '../explanation/about-object.ts';
import { etcdColumns } from '../explanation/about-etcd.ts';
import { explainedColumns } from '../explanation/explained-columns.ts';
import { forecastPart, overview } from '../explanation/overview-part.ts';
import { type Caption, plainCaption, restartOffer, withRemedy } from '../store/caption.ts';
import type { Repair } from '../store/operation.ts';
import { withApplication, withFailedRequest, withFailingCalls } from '../store/application-caption.ts';
import { factText, ADVICE } from '../store/facts.ts';
import { nameOf } from '../store/format.ts';
import { outcomeCaption } from '../store/outcome.ts';
import { placeOf } from '../store/places.ts';
import type { Notice } from '../stories/notices/notice.ts';
import { noticesOf, placeAmong } from '../stories/notices/notices.ts';
import { waitingClients } from '../store/cluster-state.ts';
import { live, type ViewData } from '../store/view-data.ts';
import { defineScene } from './subject-kind.ts';
import type { Episode, Explanation } from '../../lab-cluster/index.ts';
import { constructionColumns } from '../explanation/construction-parts.ts';
import { constructionCaption, shownConstruction } from '../stories/construction-caption.ts';
import { withForecast } from '../stories/forecast.ts';
import { restingCaption, withReplay } from '../stories/resting-caption.ts';
import { rejectedApply } from '../stories/notices/refusal.ts';
import { problemText } from '../store/verdicts.ts';
import { withWhatIf } from '../stories/what-if-offer.ts';
import { boxFor } from '../store/opened-box.ts';
import type { BoxAddress } from '../../lab-cluster/pictures/inside/box-types.ts';

export interface ClusterNowSubject {
  readonly kind: 'cluster-now';
  /** Which of the cluster's problems the caption describes, from 0. */
  readonly problem: number;
}

export const clusterNow = defineScene<ClusterNowSubject>({
  kind: 'cluster-now',
  picture: () => ({ at: live, step: 0, walk: undefined }),
  key(subject, view) {
    const object = problemObject(subject, view);
    return object === '' ? '' : `object ${object}`;
  },
  question(subject, view) {
    const object = problemObject(subject, view);
    return object === '' ? undefined : { object };
  },
  caption: captionOf,
  explanation(subject, view, context) {
    const { actions } = context;
    const construction = shownConstruction(view);
    if (construction !== undefined) return constructionColumns(view, construction, actions);
    const ofApplication = applicationColumns(view, shownProblem(subject, view), context);
    if (ofApplication !== undefined) {
      return ofApplication;
    }
    const object = problemObject(subject, view);
    const rest = overview(view, captionOf(subject, view).text, actions);
    const { problems, index } = shownProblem(subject, view);
    const forecast = forecastPart(problems[index]?.fault);
    if (object === '') {
      return [[forecast, rest], []];
    }
    if (placeOf(object).kind === 'etcd') {
      const [first, second] = etcdColumns(view, object, context);
      return [
        [forecast, ...first],
        [...second, rest],
      ];
    }
    const [first, second] = explainedColumns(view, context, [objectActions(view, object, actions)], true);
    return [
      [forecast, ...first],
      [...second, rest],
    ];
  },
});

type ProblemNumber = Pick<ClusterNowSubject, 'problem'>;

/** Solved problems leave the list, so the number may be too high. */
function shownProblem(
  { problem }: ProblemNumber,
  view: ViewData,
): { readonly index: number; readonly problems: readonly Notice[] } {
  const problems = noticesOf(view);
  return { problems, index: Math.min(problem, problems.length - 1) };
}

function problemObject(subject: ProblemNumber, view: ViewData): string {
  const { problems, index } = shownProblem(subject, view);
  return problems[index]?.object ?? '';
}

function captionOf(subject: ProblemNumber, view: ViewData, explanation?: Explanation): Caption {
  const { problems, index } = shownProblem(subject, view);
  const problem = problems[index];
  const construction = tellsOfWaiter(view) ? undefined : shownConstruction(view);
  if (construction !== undefined) return constructionCaption(view, construction);
  if (tellsOfWaiter(view) || problem === undefined) return outcomeOrWaiting(view);
  const remedied = withRemedy(problemCaption(view, problem, index, problems.length), problem.remedy);
  const told = withWhatIf(view, problem.manifest, remedied);
  const advised = withApplication(view, problem, withAdvice(told, problem.advice ?? explanation?.why?.next));
  const caption = {
    ...withFailedRequest(view, withForecast(view, problem, advised)),
    reading: problem.reading,
    placeText: placeAmong(problems, index),
  };
  // An Apply that the editor has refused may have no flow.
  return problem.isRefusal === true && rejectedApply(view) !== undefined ? caption : withReplay(view, caption);
}

/** A rejected Apply comes first, because only the card tells of it. */
function tellsOfWaiter(view: ViewData): boolean {
  return waitingClients(view).length > 0 && rejectedApply(view)?.isEdited !== false;
}

export function boxOfProblem(subject: ProblemNumber, view: ViewData): BoxAddress | undefined {
  if (tellsOfWaiter(view) || shownConstruction(view) !== undefined) return undefined;
  const { problems, index } = shownProblem(subject, view);
  const { fault, object, component } = problems[index] ?? {};
  const name = fault?.pod ?? (object || component);
  return name === undefined ? undefined : boxFor(name);
}

/** The repair matters more than what the component decided. A broken link has its own. */
function withAdvice(caption: Caption, next = ''): Caption {
  if (next === '' || caption.factTitles !== undefined) return caption;
  return {
    ...caption,
    factTitles: [ADVICE, 'Observed'],
    saw: factText(withPageLabels(next), []),
    decided: caption.saw,
  };
}

function outcomeOrWaiting(view: ViewData): Caption {
  const [waiter] = waitingClients(view);
  if (waiter === undefined) {
    const outcome = withFailingCalls(view, outcomeCaption(view));
    const reminder = reminderCaption(view, outcome);
    return withTrafficStop(
      view,
      withRepaired(view, reminder ? withReplay(view, reminder) : restingCaption(view, outcome)),
    );
  }
  const reason = view.lab?.paused === true ? 'The cluster is paused.' : 'The cluster is running slowly.';
  const text = `**${waiter.client}** is waiting for a response to ${waiter.request}. ${reason}`;
  return { ...plainCaption, icon: 'clock', text };
}

function withRepaired({ repaired, lab }: ViewData, caption: Caption): Caption {
  if (repaired === undefined || repaired.root !== lab?.newest) return caption;
  if (repaired.id === undefined) {
    const hasWorked = caption.tone === 'ok' || caption.icon === 'assumed';
    return hasWorked ? { ...caption, text: `${repaired.text} ${caption.text}` } : caption;
  }
  return {
    ...caption,
    note: repaired.text,
    links: [...(caption.links ?? []), { label: 'Show the report', do: 'showFaultReport', id: repaired.id }],
  };
}

/** The traffic of a lesson is part of its task. */
function withTrafficStop({ picture, lesson }: ViewData, caption: Caption): Caption {
  const isOffered = (object: string) =>
    [caption.offer, ...(caption.links ?? [])].some(
      (each) => each?.do === 'runCommand' && each.command === 'stopTraffic' && each.object === object,
    );
  const object = picture.trafficTo?.findLast((each) => !isOffered(each));
  if (object === undefined || lesson !== undefined) return caption;
  return {
    ...caption,
    links: [
      ...(caption.links ?? []),
      { label: `Stop Traffic to ${nameOf(object)}`, do: 'runCommand', command: 'stopTraffic', object },
    ],
  };
}

/** Work in progress and failures come first. A lesson asks the learner to find this out. */
function reminderCaption({ picture, lesson }: ViewData, { icon, tone }: Caption): Caption | undefined {
  const [row] = picture.reminders ?? [];
  if (row === undefined || lesson !== undefined || icon === 'clock' || tone === 'bad') return undefined;
  return withRemedy(withAdvice({ ...plainCaption, icon: 'warning', text: problemText(row) }, row.repair), row.remedy);
}

function problemCaption(view: ViewData, problem: Notice, index: number, count: number): Caption {
  const { object, process } = problem;
  const caption: Caption = {
    icon: 'warning',
    tone: 'bad',
    text: problem.text,
    problem: { index, of: count },
    saw: factText(problem.saw, []),
    decided: factText(problem.decided, []),
    wrote: factText(problem.wrote || lastResult(view.episode, object), [object]),
    repair: repairOf(view, problem),
  };
  if (problem.link !== undefined) {
    const { field, repair, row } = problem.link;
    // The advice to undo an edit must name that edit, and its field may not be the one that has the mark.
    const [title, saw] = row?.since === undefined ? ['Field', `\`${field}\``] : ['Since', row.since.sentence];
    return { ...caption, factTitles: [title, ADVICE], saw, decided: repair, wrote: '' };
  }
  const applied = problem.isRefusal === true ? rejectedApply(view) : undefined;
  if (applied !== undefined) {
    const links =
      applied.remedy === undefined || applied.remedy.warning !== undefined
        ? [{ label: 'Apply again', do: 'applyAgain' } as const]
        : [];
    const open = {
      label: applied.line === undefined ? 'Show output' : `Open line ${applied.line}`,
      do: 'openRejected',
    } as const;
    return {
      ...caption,
      links: applied.isEdited ? links : [open, ...links],
      ...(applied.isEdited && { icon: 'file', tone: '' }),
    };
  }
  const refused =
    problem.isRefusal === true && view.flow?.root === view.episode?.root
      ? view.flow?.steps.find(({ isFailed }) => isFailed)
      : undefined;
  if (refused !== undefined) return { ...caption, evidence: refused.evidence, note: refused.note };
  return process === '' ? caption : { ...caption, offer: restartOffer(process) };
}

function repairOf({ sources, faultyLines }: ViewData, notice: Notice): Repair | undefined {
  const { field = '', blamed: manifest = notice.manifest } = notice;
  if (manifest === '') return undefined;
  const line = faultyLines[field];
  if (typeof line === 'object') return { object: manifest, source: line, line: line.line };
  return {
    object: manifest,
    source: line === undefined ? undefined : sources.find(({ object }) => object === manifest),
    line: line ?? 1,
  };
}

/** The last result of a component's work on the object, if the newest request led to it. */
function lastResult(episode: Episode | undefined, object: string): string {
  const spans = object === '' ? [] : (episode?.spans ?? []);
  return (
    spans.findLast(
      (span) => span.object === object && span.wrote !== '' && /^(?:reconcile|decide|sync)$/.test(span.kind),
    )?.wrote ?? ''
  );
}
