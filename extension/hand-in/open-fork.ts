// Opens a copy of a learner's cluster. It runs like that of a link: isolated, with a folder of its own, and with a way
// back.
import type { LabMethods } from '../../lab-cluster/host/protocol.ts';
import type { CourseServices } from '../lessons/services.ts';

/** `files`: those of the learner in a lesson or drill. Resolves to false if the user cancels. */
export function openFork(
  services: CourseServices,
  fork: LabMethods['openWork']['params'],
  files: Readonly<Record<string, string>> = {},
): Promise<boolean> {
  // The editor opens the first manifest, so those that the learner has changed come first.
  const { source } = fork;
  const changed = Object.entries(files).filter(
    ([name, text]) => 'folder' in source && source.folder[`files/${name}`] !== text,
  );
  return services.links().openCopy(fork, { ...Object.fromEntries(changed), ...files });
}
