// Words the report of a rehearsal. It names no number of lost requests, because that would be no forecast for a real
// cluster.
import { counted, listed } from '../../base/text/phrases.ts';
import { grouped } from '../../manifests/application/surroundings.ts';
import { confirmSentence } from '../runner/result/confirm-command.ts';
import { changeLines, needsReview } from './change/change-lines.ts';
import { notRunText, SHARED_TITLE, sharedTexts } from './change/shared-text.ts';
import type { Finding, RehearsedChange, Remark, Report, ReportLine, UnavoidableLoss } from './rehearsal-types.ts';

type ShowPath = (path: string) => string;

export const TONES = { passed: 'good', failed: 'bad', 'not-judged': 'risky', skipped: 'faint' } as const;
const GAP: ReportLine = { text: '', tone: 'plain' };

/** What a terminal shows while the repairs still await their proofs. */
export function foundLines(found: readonly Remark[], showPath: ShowPath): readonly ReportLine[] {
  return [
    GAP,
    ...found.filter(isOwn).flatMap((remark) => findingLines(remarkLines({ ...remark, advice: undefined }, showPath))),
  ];
}

/**
 * What a log gets at that time, beside the progress. The report that follows has the findings again, with their
 * repairs.
 */
export function foundLogLines(found: readonly Remark[], showPath: ShowPath): readonly ReportLine[] {
  return found.filter(isOwn).map((remark) => ({ text: `Found: ${headline(remark, showPath)}`, tone: 'bad' }));
}

/** The lines of the change have the others. */
function isOwn({ isOfChange }: Remark): boolean {
  return !isOfChange;
}

function findingLines(texts: readonly string[]): readonly ReportLine[] {
  return [...texts.map((text, index): ReportLine => ({ text, tone: index === 0 ? 'bad' : 'plain' })), GAP];
}

/** `followsFindings`: the reader has seen `foundLines`, so only their repairs are left. */
export function reportLines(
  report: Report,
  showPath: ShowPath = String,
  followsFindings = false,
): readonly ReportLine[] {
  const section = (title: string, texts: readonly string[]): readonly ReportLine[] =>
    texts.length === 0
      ? []
      : [
          { text: title, tone: 'strong' },
          ...texts.map((text): ReportLine => ({ text: `  ${text}`, tone: 'plain' })),
          GAP,
        ];
  const width = Math.max(...report.scenarios.map(({ name }) => name.length));
  const repairLines = (finding: Finding): readonly string[] =>
    nextStep(finding) ? [headline(finding, showPath), `  → ${nextStep(finding)}`] : [];
  return [
    ...(report.change === undefined ? [] : [...changeLines(report.change, showPath), GAP]),
    ...(followsFindings
      ? section('Repairs:', report.findings.filter(isOwn).flatMap(repairLines))
      : report.findings.filter(isOwn).flatMap((finding) => findingLines(remarkLines(finding, showPath)))),
    ...section(`${SHARED_TITLE}:`, report.change === undefined ? [] : sharedTexts(report.change)),
    ...section('Open questions:', [
      ...report.notJudged.flatMap((remark) => remarkLines(remark, showPath)),
      ...confirmLines(report, showPath),
    ]),
    ...section(
      'Ignored:',
      report.ignored.map((remark) => headline(remark, showPath)),
    ),
    ...section(
      'No manifest can prevent these losses, so they do not count as failures:',
      unavoidableLines(report.unavoidable),
    ),
    ...section('Assumed:', report.assumptions),
    ...report.scenarios.map(({ name, outcome, summary }) => ({
      text: `${name.padEnd(width)}  ${outcome.replace('-', ' ').padEnd(10)}  ${outcome === 'skipped' ? 'it does not apply to any workload' : summary}`,
      tone: TONES[outcome],
    })),
    GAP,
    report.outcome === 'passed' && report.change
      ? upgradeLine(report, report.change)
      : { text: lastLine(report), tone: TONES[report.outcome] },
  ];
}

export function remarkLines(remark: Remark & Pick<Finding, 'repair'>, showPath: ShowPath = String): readonly string[] {
  const next = nextStep(remark);
  const { isOfChange, because, otherPlace } = remark;
  const other = otherPlace === undefined ? '' : ` (see ${showPath(otherPlace.path)}:${otherPlace.line})`;
  return [
    headline(remark, showPath),
    `  ${isOfChange ? '' : 'because '}${because}${other}.`,
    ...(next ? [`  → ${next}`] : []),
  ];
}

function confirmLines({ notJudged, root }: Report, showPath: ShowPath): readonly string[] {
  const needs = notJudged.flatMap(({ need }) => need ?? []);
  return needs.length === 0 ? [] : [confirmSentence(needs, root === undefined ? '.' : showPath(root))];
}

export function nextStep(remark: Remark & Pick<Finding, 'repair'>): string | undefined {
  const { repair, advice } = remark;
  return repair === undefined
    ? advice && `${advice}.${'instant' in remark && !remark.isOfChange ? ' Not proven.' : ''}`
    : `${repair.text}. ${repair.proof}`;
}

/** Without the timelines, whose inputs contain the user's Secrets. */
export function reportJson(report: Report, showPath: ShowPath = String): string {
  const placed = <T extends Pick<Remark, 'place' | 'otherPlace'>>({ place, otherPlace, ...rest }: T): object => ({
    ...rest,
    ...(otherPlace && { otherPlace: { file: showPath(otherPlace.path), line: otherPlace.line } }),
    ...(place && { file: showPath(place.path), line: place.line }),
  });
  const finding = ({ instant: { scenario, options, timeUs }, repair, ...rest }: Finding): object => ({
    ...placed(rest),
    repair: repair && { ...repair, changes: repair.changes.map(placed) },
    instant: { scenario, seed: options.seed, timeUs },
  });
  const { findings, ignored, unavoidable, notJudged, change } = report;
  const lists = {
    root: report.root === undefined ? undefined : showPath(report.root),
    findings: findings.map(finding),
    ignored: ignored.map(finding),
    unavoidable: unavoidable.map(placed),
    notJudged: notJudged.map(placed),
    change: change && {
      ...change,
      effects: change.effects.map(({ instant: _instant, place, ...rest }) => ({
        ...rest,
        place: place && { ...place, file: showPath(place.file) },
      })),
    },
  };
  return JSON.stringify({ ...report, ...lists }, undefined, 2);
}

function headline({ place, what, scenarios, cause }: Remark, showPath: ShowPath): string {
  return `${place === undefined ? '' : `${showPath(place.path)}:${place.line}: `}${what} (${scenarios.join(', ')}) [${cause}]`;
}

function unavoidableLines(losses: readonly UnavoidableLoss[]): readonly string[] {
  return [...grouped(losses, ({ because, isOpenEnded }) => [`${isOpenEnded} ${because}`]).values()].map((same) => {
    const [{ because, isOpenEnded }] = same as [UnavoidableLoss];
    const names = listed(same.map(({ object }) => `${object?.kind} ${object?.name}`));
    const time = `${isOpenEnded ? 'at least' : 'up to'} ${Math.max(...same.map(({ seconds }) => seconds))} s`;
    return `Requests to ${names} failed for ${time} (${[...new Set(same.flatMap(({ scenarios }) => scenarios))].join(', ')}), because ${because}.`;
  });
}

function upgradeLine({ title, caveat }: Report, change: RehearsedChange): ReportLine {
  const review = change.effects.some(needsReview) ? ', but the upgrade has effects to review' : '';
  const findings = sharedTexts(change).length > 0 ? 'no new findings' : 'no findings';
  return {
    text: `${title}${notRunText(change)}: ${findings}${review}. ${caveat}`.trimEnd(),
    tone: review || change.notRun.length > 0 ? 'risky' : 'good',
  };
}

function lastLine({ outcome, title, caveat, findings, notJudged }: Report): string {
  if (outcome === 'passed') return `${title}: no findings. ${caveat}`.trimEnd();
  if (outcome === 'not-judged')
    return `${title}: ${notJudged.length === 0 ? 'no chosen scenario applies to the application' : `no findings, but ${counted(notJudged.length, 'question')} to answer`}.`;
  const proven = findings.filter(({ repair }) => repair !== undefined).length;
  const joint = findings.filter(({ repair }) => repair?.isProvenWithOthers === true).length;
  const limit = joint === 0 ? '' : ` (${joint} only together with the others)`;
  return `${title}: ${counted(findings.length, 'finding')}, ${proven} with a proven repair${limit}. A finding says what can happen, not how often.`;
}
