// `apt-get update`: reads the machine's list of repositories, checks the key, and notes which releases can be
// installed.
import { releaseNamed, RELEASES } from '../../../../api/shared/releases/release.ts';
import type { Files } from '../../../../unix/files/files.ts';
import type { Bytes } from '../../../../unix/open-file.ts';
import { patchReleases, SIMULATED_MINORS } from '../catalogue.ts';
import { indexFileOf, indexText, repositoryOf } from '../installed-packages.ts';
import { dearmored } from './gpg.ts';
import { type Action, refuse, say } from './tool.ts';
import { DOCKER_KEY, REPOSITORY_KEY } from '../../../client/repository-key.ts';

const SOURCES = '/etc/apt/sources.list';
const TRUSTED = '/etc/apt/trusted.gpg.d';
const DOCKER = /^https:\/\/download\.docker\.com\/linux\/(?:debian|ubuntu)$/;
/** Simplified: apt prints the usual host for these other names of it. */
const OTHER_HOSTS = /\/\/(?:pkgs|packages)\.kubernetes\.io\//;
/** It exists after an update that has read Docker's repository. */
export const DOCKER_INDEX_FILE = '/var/lib/apt/lists/download.docker.com_Packages';

export const update: Action = function* (call) {
  const { files } = call.process;
  const lists = [SOURCES, ...pathsIn(files, `${SOURCES}.d`).filter((path) => path.endsWith('.list'))];
  const problems: Bytes[] = [];
  const hits = new Set<Bytes>();
  const listed = new Set<Bytes>();
  for (const list of lists) {
    for (const [index, line] of textOf(files, list).split('\n').entries()) {
      const words = line.replace(/#.*/, '').trim();
      if (words === '') continue;
      const [, options = '', url] = /^deb(?:-src)? +(?:\[([^\]]*)\] +)?(\w+:\S+) +\S/.exec(words) ?? [];
      if (url === undefined)
        return yield* refuse(call, [
          `E: Malformed entry ${index + 1} in list file ${list} (URI)`,
          'E: The list of sources could not be read.',
        ]);
      const repository = url.replace(OTHER_HOSTS, '//pkgs.k8s.io/').replace(/\/$/, '');
      listed.add(repository);
      const problem = problemOf(files, repository, options);
      if (problem.length === 0) hits.add(repository);
      problems.push(...problem);
    }
  }
  for (const release of RELEASES) {
    const [repository, index] = [repositoryOf(release), indexFileOf(release)];
    if (hits.has(repository)) files.writeFile(index, indexText(patchReleases(release.table)));
    else if (!listed.has(repository)) files.remove(index);
  }
  if ([...hits].some((hit) => DOCKER.test(hit))) files.writeFile(DOCKER_INDEX_FILE, 'containerd.io\n');
  else files.remove(DOCKER_INDEX_FILE);
  yield* say(call, ...[...hits].map((hit, at) => `Hit:${at + 1} ${hit}  InRelease`), 'Reading package lists... Done');
  return yield* refuse(call, problems, problems.some((line) => line.startsWith('E:')) ? 100 : 0);
};

function problemOf(files: Files, repository: Bytes, options: Bytes): readonly Bytes[] {
  if (DOCKER.test(repository))
    return keyProblem(files, repository, options, { key: DOCKER_KEY, id: '7EA0A9C3F273FCD8' });
  const minor = /^https:\/\/pkgs\.k8s\.io\/core:\/stable:\/v(1\.\d+)\/deb$/.exec(repository)?.[1];
  if (minor === undefined && /k8s\.io|kubernetes\.io/.test(repository))
    return [`E: The repository '${repository}  Release' does not have a Release file.`];
  if (minor === undefined) return [`W: kubelab does not simulate the repository ${repository}, and ignores it.`];
  if (releaseNamed(minor) === undefined)
    return [`E: kubelab does not simulate Kubernetes ${minor}, only ${SIMULATED_MINORS}.`];
  return keyProblem(files, repository, options, { key: REPOSITORY_KEY, id: '234654DA9A296436' });
}

function keyProblem(
  files: Files,
  repository: Bytes,
  options: Bytes,
  { key, id }: { readonly key: Bytes; readonly id: Bytes },
): readonly Bytes[] {
  const keyring = /signed-by=(\S+)/.exec(options)?.[1];
  const hasKey = (path: Bytes): boolean =>
    (path.endsWith('.asc') ? dearmored(textOf(files, path)) : textOf(files, path)) === key;
  if (options.includes('trusted=yes') || (keyring === undefined ? pathsIn(files, TRUSTED) : [keyring]).some(hasKey))
    return [];
  return [
    `W: GPG error: ${repository}  InRelease: The following signatures couldn't be verified because the public key is not available: NO_PUBKEY ${id}`,
    `E: The repository '${repository}  InRelease' is not signed.`,
  ];
}

function textOf(files: Files, path: Bytes): Bytes {
  const read = files.readFile(path);
  return read.ok ? read.value : '';
}

function pathsIn(files: Files, folder: Bytes): readonly Bytes[] {
  const names = files.list(folder);
  return names.ok ? names.value.map((name) => `${folder}/${name}`) : [];
}
