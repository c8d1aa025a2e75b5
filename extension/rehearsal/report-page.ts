// Turns a report into what its page shows.
import type { Finding, Remark } from '../../lab-cluster/index.ts';
import type { ReportPage, ShownChange, ShownRemark, ShownRepair } from '../../webview/rehearsal/protocol.ts';
import { shownName } from './file-keys.ts';
import type { FollowedReport } from './followed-report.ts';
import { changedLines, objectLines } from './repaired-texts.ts';

export function reportPage(followed: FollowedReport): ReportPage {
  const { outcome, scenarios, assumptions, findings, notJudged, ignored, unavoidable } = followed.report;
  const shown = (remark: Remark): ShownRemark => {
    const { cause, what, because, advice, isOfChange } = remark;
    const spot = followed.spotOf(remark);
    const place = spot && `${shownName(spot.path)}:${spot.line + 1}`;
    return {
      id: followed.remarks.indexOf(remark),
      scenarios: remark.scenarios,
      cause,
      what,
      because,
      advice,
      isOfChange,
      place,
      repair: undefined,
    };
  };
  return {
    kind: 'report',
    outcome,
    scenarios,
    assumptions,
    state: followed.state,
    changedFiles: followed.changedFiles.map(shownName),
    files: followed.files.parts.map(shownName),
    previousFiles: followed.files.previousParts.map(shownName),
    change: shownChange(followed),
    findings: findings
      .filter(({ isOfChange }) => !isOfChange)
      .map((finding) => ({ ...shown(finding), repair: shownRepair(followed, finding) })),
    notJudged: notJudged.map(shown),
    ignored: ignored.map(shown),
    unavoidable: unavoidable.map((loss) => ({
      ...shown(loss),
      duration: `${loss.isOpenEnded ? 'at least' : 'up to'} ${loss.seconds} s`,
    })),
    openRepairs: followed.repairable.length,
  };
}

function shownChange(followed: FollowedReport): ShownChange | undefined {
  const { change } = followed.report;
  const effects = followed.effects.map((effect, id) => {
    const { kind, text, advice, fails, isAccepted, acceptWith, environment, place, instant } = effect;
    const spot = followed.spotOfEffect(effect);
    const line = place && `${shownName(place.file)}:${spot === undefined ? `${place.line} (before)` : spot.line + 1}`;
    return {
      id,
      kind,
      text,
      advice,
      fails,
      isAccepted,
      acceptWith,
      environment,
      place: line,
      hasReplay: instant !== undefined,
    };
  });
  return change && { ...change, effects };
}

function shownRepair(followed: FollowedReport, finding: Finding): ShownRepair | undefined {
  if (finding.repair === undefined) return undefined;
  const { text, proof } = finding.repair;
  const texts = followed.textsWith(finding);
  if (texts === undefined) return { text, proof, state: 'manual', lines: objectLines(finding.repair) };
  const lines = [...texts].flatMap(([path, after]) => changedLines(followed.rehearsed.get(path) ?? '', after));
  return { text, proof, lines, state: followed.applied.includes(finding) ? 'applied' : 'offered' };
}
