// Lets `kubectl describe pod` name the options that a simulated server skips. It sends no request, so the history stays the same.
import { isBuiltInProgram, ownOptions, unreadOptions } from '../../clients/application/assumptions/program-options.ts';
import { noteOnIgnored } from '../../base/text/commands/ignored-note.ts';
import { type ComputerLink, machinesOf } from './computer-link.ts';

export function withServerNotes(link: ComputerLink): ComputerLink {
  const noteOnServer: ComputerLink['noteOnServer'] = (container) => {
    const found = machinesOf(link) && link.cluster.parts.images.find(container.image ?? '');
    if (found === undefined || 'missing' in found) return undefined;
    const image = found.definition;
    const [server] = image.server ?? [];
    if (server === undefined || !isBuiltInProgram(image, container)) return undefined;
    const options = unreadOptions(ownOptions(image, container) ?? [], image);
    return options.length === 0 ? undefined : noteOnIgnored(server, options);
  };
  return Object.create(link, { noteOnServer: { value: noteOnServer }, wrapped: { value: link } }) as ComputerLink;
}
