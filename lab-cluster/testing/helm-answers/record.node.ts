// Asks a real helm the questions in testdata/ again, and rewrites the answers. The simulated repository is served on
// loopback for it.
import { execFile } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, delimiter, dirname, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { archiveNameOf, chartsAt, LAB_REPOSITORY } from '../../clients/helm/repository/lab-repository.ts';
import { packChart } from '../../clients/helm/repository/pack-chart.ts';
import {
  CHART_FILE,
  type Exchange,
  exchangesText,
  probeAnswer,
  probeOf,
  readExchanges,
  scriptAnswers,
  scriptOf,
  WORK_FOLDER,
} from './answers.ts';

const FOLDER = 'lab-cluster/testing/helm-answers/testdata';

const { values: flags, positionals } = parseArgs({
  options: { helm: { type: 'string' }, new: { type: 'boolean' } },
  allowPositionals: true,
});
const scratch = realpathSync(mkdtempSync(join(tmpdir(), 'helm-answers-')));

function run(program: string, words: readonly string[], folder: string): Promise<string> {
  const path = [...(flags.helm === undefined ? [] : [dirname(resolve(flags.helm))]), process.env.PATH].join(delimiter);
  const env = { PATH: path, HOME: folder, KUBECONFIG: join(folder, 'none'), TZ: 'UTC', LC_ALL: 'C' };
  return new Promise((done) =>
    execFile(program, words, { cwd: folder, env }, (_, stdout, stderr) => done(stdout + stderr)),
  );
}

async function askPipelines(exchanges: readonly Exchange[], folder: string): Promise<readonly string[]> {
  mkdirSync(join(folder, 'templates'));
  writeFileSync(join(folder, 'Chart.yaml'), CHART_FILE);
  const answers: string[] = [];
  for (const { question, answer } of exchanges) {
    writeFileSync(join(folder, 'templates', 'probe.yaml'), probeOf(question));
    answers.push(
      flags.new === true && answer !== '' ? answer : probeAnswer(await run('helm', ['template', '.'], folder)),
    );
  }
  return answers;
}

async function askCommands(exchanges: readonly Exchange[], folder: string): Promise<readonly string[]> {
  const served = mkdtempSync(join(scratch, 'served-'));
  for (const chart of chartsAt(LAB_REPOSITORY) ?? [])
    writeFileSync(join(served, archiveNameOf(chart)), packChart(chart, 0));
  await run('helm', ['repo', 'index', '.'], served);
  const server = createServer(({ url = '' }, response) => {
    const file = join(served, basename(url));
    if (url.split('/').length === 3 && existsSync(file)) response.end(readFileSync(file));
    else response.writeHead(404).end();
  });
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  // The same length keeps the widths of tables.
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`.padEnd(LAB_REPOSITORY.length, 'x');
  const output = await run('bash', ['-c', scriptOf(exchanges).replaceAll(LAB_REPOSITORY, address)], folder);
  server.close();
  return scriptAnswers(output.replaceAll(address, LAB_REPOSITORY).replaceAll(folder, WORK_FOLDER));
}

async function record(): Promise<void> {
  for (const name of positionals.length > 0 ? positionals : readdirSync(FOLDER)) {
    const exchanges = readExchanges(readFileSync(join(FOLDER, name), 'utf8'));
    const answers = await (name === 'functions.txt' ? askPipelines : askCommands)(
      exchanges,
      mkdtempSync(join(scratch, 'work-')),
    );
    writeFileSync(
      join(FOLDER, name),
      exchangesText(exchanges.map(({ question }, at) => ({ question, answer: answers[at] ?? '' }))),
    );
    console.log(`${name}: ${answers.length} answers`);
  }
}

void record().finally(() => rmSync(scratch, { recursive: true, force: true }));
