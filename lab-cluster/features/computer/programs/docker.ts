// The programs `docker` and `podman` of the simulated shell. The cluster learns the names of their images, so that it
// does not assume that a registry has them.
import { loadDocker } from '../../../clients/docker/load-docker.ts';
import type { ContainerRun, EngineHost } from '../../../clients/docker/engine.ts';
import type { ImageCatalogue } from '../../../components/node/images/image-catalogue.ts';
import type { Files } from '../../../unix/files/files.ts';
import type { Program } from '../../../unix/program.ts';
import { defineTool, type Tool } from '../../../unix/tool.ts';
import { type ComputerLink, machinesOf } from '../computer-link.ts';
import { loadLocalClusters } from '../local-clusters/load-local-clusters.ts';
import { atExit } from '../../../unix/at-exit.ts';

/** One full name in each line. */
const NAMES_FILE = '/var/lib/image-names';
const MAX_NAMES = 500;
const MAX_RUNS = 10;

export function createEngines(
  link: ComputerLink,
  clocks: Pick<EngineHost, 'sim' | 'cpuClock'>,
  files: () => Files,
  runs: ContainerRun[],
): readonly Tool[] {
  /** For each running command: the names that images have got meanwhile. */
  const collected = new Set<string[]>();
  const host: EngineHost = {
    ...clocks,
    catalogue: () => catalogueOf(link),
    change: (change) => link.applyFault(change),
    nodeRows: () => (machinesOf(link)?.local === undefined ? [] : loadLocalClusters().nodeRows(link)),
    onContainer(facts) {
      const nowUs = () => (machinesOf(link) === undefined ? 0 : link.cluster.nowUs);
      const run: ContainerRun = { ...facts, fromUs: nowUs(), end: undefined };
      if (runs.push(run) > MAX_RUNS) runs.shift();
      return (code) => void (run.end = { atUs: nowUs(), code });
    },
    onNamed(names) {
      for (const list of collected) list.push(...names);
      files().writeFile(NAMES_FILE, [...new Set([...namesIn(files()), ...names])].slice(-MAX_NAMES).join('\n'));
      announceImages(link, files());
    },
  };
  return (['docker', 'podman'] as const).map((name) => {
    let engine: Program | undefined;
    const run: Program = (process) => {
      engine ??= loadDocker()(name, host);
      if (name !== 'docker' || machinesOf(link)?.local === undefined) return engine(process);
      const named: string[] = [];
      collected.add(named);
      atExit(process, () => collected.delete(named));
      return loadLocalClusters().docker({ process, link }, engine, named);
    };
    return defineTool({ names: [name], folder: '/usr/bin', run });
  });
}

/** The same tool, for a cluster that may have started, or gone back in time, since the images were built. */
export function announcingImages(tool: Tool, link: ComputerLink): Tool {
  return {
    ...tool,
    run(process) {
      announceImages(link, process.files);
      return tool.run(process);
    },
  };
}

export function announceImages(link: ComputerLink, files: Files): void {
  const names = namesIn(files).filter((name) => catalogueOf(link)?.registry.isLocalName(name) === false);
  if (names.length > 0) link.applyFault({ type: 'registry', change: 'built', names });
}

function namesIn(files: Files): readonly string[] {
  const content = files.readFile(NAMES_FILE);
  return (content.ok ? content.value.split('\n') : []).filter((name) => name !== '').slice(-MAX_NAMES);
}

function catalogueOf(link: ComputerLink): ImageCatalogue | undefined {
  try {
    return link.cluster.parts.images;
  } catch {
    // A terminal also works while no cluster runs.
    return undefined;
  }
}
