// Installs Wine and Node's Windows build, and runs that Node. The build and Wine's drive C: are kept in .cache/windows.
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { installWithApt } from './apt.mjs';
import { cleanEnv, run } from './exec.mjs';
import { cache } from './paths.mjs';
import { findProgram } from './programs.mjs';

const folder = path.join(cache, 'windows');
const node = process.env.WINDOWS_NODE ?? path.join(folder, 'node/node.exe');
const prepared = path.join(folder, 'prepared');
const env = cleanEnv({
  WINEPREFIX: path.join(folder, 'prefix'),
  WINEARCH: 'win64',
  WINEDEBUG: '-all',
  // Nothing here needs .NET, a browser or entries in the user's menus.
  WINEDLLOVERRIDES: 'mscoree,mshtml,winemenubuilder.exe=',
  // Wine reads names of files in the encoding of the locale.
  LC_ALL: 'C.UTF-8',
});

export const driveC = path.join(env.WINEPREFIX, 'drive_c');

/** Returns '' or the reason why Node's Windows build cannot run here. */
export async function prepareWine(say) {
  if (process.platform !== 'linux' || process.arch !== 'x64') return 'Wine is used only on Linux for x64.';
  mkdirSync(folder, { recursive: true });
  if (!existsSync(node)) {
    if (!findProgram('micromamba')) return 'Set WINDOWS_NODE to a node.exe, or install micromamba, which fetches one.';
    say('fetching Node for Windows …');
    const from = ['--platform', 'win-64', '-c', 'conda-forge', '--no-deps', 'nodejs=22'];
    const { output } = await run('micromamba', ['create', '-y', '-p', path.join(folder, 'node'), ...from]);
    if (!existsSync(node)) return `${node} is missing.\n${output.slice(-2000)}`;
  }
  const problem = findProgram('wine') ? '' : await installWithApt(['wine', 'wine64'], say);
  if (problem !== '') return `Wine is missing. ${problem}`;
  if (existsSync(prepared)) return '';
  await wine(['wineboot', '-i']);
  await wine(['reg', 'add', 'HKCU\\Software\\Wine', '/v', 'Version', '/d', 'win10', '/f']);
  const { code, output } = await runWindowsNode(['--version']);
  if (code !== 0) return `Wine does not start Node.\n${output.slice(-2000)}`;
  writeFileSync(prepared, '');
  return '';
}

export function runWindowsNode(args, cwd) {
  return wine([node, ...args], cwd);
}

/** Ends the programs that Wine keeps running for its drive. */
export async function stopWine() {
  await run('wineserver', ['--kill'], { env });
}

/** Windows programs cannot write to a pipe of Linux, so the output goes through a file. */
async function wine(args, cwd) {
  const log = path.join(folder, `output-${process.pid}.txt`);
  const { code } = await run('sh', ['-c', 'exec wine "$@" > "$0" 2>&1', log, ...args], { env, cwd });
  const output = readFileSync(log, 'utf8');
  rmSync(log);
  return { code, output };
}
