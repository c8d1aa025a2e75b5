// Draws the preview of a whole folder.
import { vscode } from '../../vscode.ts';
import { host } from '#host';
import type { Diagram } from '../../../lab-cluster/pictures/diagram-types.ts';
import type { ProjectRequest } from '../../../lab-cluster/manifests/project/project-types.ts';
import type { App } from '../../app.ts';
import { readUserImages } from '../../lab/user-images.ts';
import { readSetting } from '../../settings.ts';
import type { DraftSource } from '../../drafts/draft-source.ts';
import { folderTitle, MAX_FILE_LINKS } from '../file-names.ts';
import { unsavedTexts } from '../uris.ts';

export function createFolderDrawer({ lab, projects }: App, request: ProjectRequest): DraftSource['draw'] {
  let previous: Diagram | undefined;
  return async (cluster) => {
    const { images } = await readUserImages();
    // The cluster may end meanwhile.
    const around = cluster && (await lab.call('objectsAround', {}).catch(() => undefined));
    const ignored = [...readSetting(vscode.workspace.getConfiguration(), 'kubelab.ignoredWarnings')];
    const settings = { images, ignored, objects: around?.objects ?? '[]', cluster, previous };
    const { paths, ...picture } = await projects.call('projectPicture', { request, unsaved: unsavedTexts(), settings });
    previous = picture.diagram;
    return {
      preview: { ...picture, title: folderTitle(request), files: Object.keys(paths).slice(0, MAX_FILE_LINKS) },
      uris: Object.fromEntries(Object.entries(paths).map(([name, path]) => [name, String(host.uriOf(path))])),
    };
  };
}
