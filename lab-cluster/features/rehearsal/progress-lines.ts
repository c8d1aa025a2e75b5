// Words the progress of a rehearsal as lines that stay on the screen or in a log.
import type { Progress, ReportLine } from './rehearsal-types.ts';
import { TONES } from './report-lines.ts';

/**
 * The function returns the lines that are new since its last call. It also takes the report, which has the last
 * scenario.
 */
export function createProgressLines(): (
  progress: Pick<Progress, 'scenarios'> & Partial<Omit<Progress, 'findings'>>,
) => readonly ReportLine[] {
  let printed = 0;
  let lastProof: string | undefined;
  return ({ scenarios, proving, done, total }) => {
    const lines = scenarios
      .flatMap(({ name, outcome }, index): readonly ReportLine[] =>
        outcome === 'running' || outcome === 'waiting'
          ? []
          : [
              {
                text: `[${index + 1}/${scenarios.length}] ${name}: ${outcome.replace('-', ' ')}`,
                tone: TONES[outcome],
              },
            ],
      )
      .slice(printed);
    printed += lines.length;
    const proof = `${proving} ${total}`;
    if (proving === undefined || proof === lastProof) return lines;
    lastProof = proof;
    return [...lines, { text: `Trying the repairs: ${proving} (${done} of ${total} runs done)`, tone: 'faint' }];
  };
}
