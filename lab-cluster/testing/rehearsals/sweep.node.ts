// npm run tool -- rehearsals [NAME…] [--seed N] [--quick] [--show]: rehearses the weak applications and their twins,
// and counts the right and the false findings. --quick runs only the scenario that shows each weakness. --show also
// prints the right findings.
import { parseArgs } from 'node:util';
import { remarkLines } from '../../features/rehearsal/report-lines.ts';
import { reportOf, weakApplication, weaknessNames } from './weak-applications.ts';

async function sweep(): Promise<void> {
  const options = {
    seed: { type: 'string', default: '1' },
    quick: { type: 'boolean' },
    show: { type: 'boolean' },
  } as const;
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  const names = positionals.length > 0 ? positionals : weaknessNames();
  const counts = { found: 0, proven: 0, others: 0, passed: 0 };
  for (const name of names) {
    const { weak, twin, from, cause, scenario, line } = weakApplication(name);
    const request = { from, seed: Number(values.seed), only: values.quick === true ? [scenario] : [] };
    const [ofWeak, ofTwin] = [await reportOf(weak, request), await reportOf(twin, request)];
    const right = ofWeak.findings.find(
      (each) => each.cause === cause && each.place?.line === line && each.scenarios.includes(scenario),
    );
    const others = [...ofWeak.findings.filter((each) => each !== right), ...ofTwin.findings];
    counts.found += Number(right !== undefined);
    counts.proven += Number(right?.repair !== undefined);
    counts.others += others.length;
    counts.passed += Number(ofTwin.outcome === 'passed');
    console.log(
      `${name}: ${right === undefined ? 'MISSED' : 'found'}${right?.repair ? ' and repaired' : ''}; twin ${ofTwin.outcome}`,
    );
    const shown = values.show === true ? [...ofWeak.findings, ...ofWeak.notJudged, ...ofTwin.findings] : others;
    for (const text of [...shown, ...ofTwin.notJudged].flatMap((remark) => remarkLines(remark)))
      console.log(`    ${text}`);
  }
  console.log(
    `${counts.found} of ${names.length} found with the right cause and line, ${counts.proven} with a proven repair`,
  );
  console.log(`${counts.passed} of ${names.length} twins passed; ${counts.others} false findings`);
  process.exitCode = counts.found + counts.passed === 2 * names.length && counts.others === 0 ? 0 : 1;
}

void sweep();
