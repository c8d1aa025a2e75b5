// Gives the learner the folder of their project: in a window of its own, or in a browser as a zip.
import { zipSync } from 'fflate/browser';
import { host } from '#host';
import type { LessonProject } from '../../../lab-cluster/index.ts';
import {
  ABOUT_REAL_COMMANDS,
  COMMANDS_FILE,
  REAL_CLUSTER_TITLES,
  REAL_CLUSTERS,
  type RealCommands,
} from '../../../lab-cluster/pictures/real-clusters.ts';
import type { LabClient } from '../../lab/lab-client.ts';
import { vscode } from '../../vscode.ts';
import type { ProjectFolder } from './project-folder.ts';

const HEADING = '# Run it on a real cluster';

/** Resolves to a sentence for the page, which may be empty. It adds a file with the commands for a real cluster. */
export async function takeAlong(lab: LabClient, folder: ProjectFolder, { name }: LessonProject): Promise<string> {
  const content = new Map(await folder.bytes());
  const files = await folder.texts();
  // A file of that name that the learner has written stays as it is.
  const isOurs = !content.has(COMMANDS_FILE) || files[COMMANDS_FILE]?.startsWith(HEADING) === true;
  const text = commandsText(await lab.call('realClusterCommands', { files }));
  if (host.showFolder !== undefined) {
    if (isOurs) await folder.files.write({ [COMMANDS_FILE]: text });
    await host.showFolder(folder.files.folder);
    return '';
  }
  if (isOurs) content.set(COMMANDS_FILE, new TextEncoder().encode(text));
  const place = await saveZip(name, content);
  return place === undefined
    ? ''
    : `A copy of your project is in ${place}. To run it on a real cluster, start with its ${COMMANDS_FILE}.`;
}

async function saveZip(name: string, content: ReadonlyMap<string, Uint8Array>): Promise<string | undefined> {
  const defaultUri = vscode.Uri.joinPath(host.homeFolder(), `${name}.zip`);
  const target = await vscode.window.showSaveDialog({ defaultUri, filters: { 'Zip archives': ['zip'] } });
  const entries = [...content].map(([path, bytes]) => [`${name}/${path}`, bytes] as const);
  if (target !== undefined) await vscode.workspace.fs.writeFile(target, zipSync(Object.fromEntries(entries)));
  return target?.path.split('/').at(-1);
}

function commandsText(commands: RealCommands): string {
  const sections = REAL_CLUSTERS.map(
    (cluster) => `## ${REAL_CLUSTER_TITLES[cluster]}\n\n~~~sh\n${commands[cluster]}\n~~~`,
  );
  return `${[HEADING, ABOUT_REAL_COMMANDS, ...sections].join('\n\n')}\n`;
}
