// Lets `kubectl describe pod` name the options that a simulated server skips. It sends no request, so the history stays
// the same.
import { optionNotesOf } from '../../cluster/observe/container-evidence.ts';
import { type ComputerLink, machinesOf } from './computer-link.ts';

export function withServerNotes(link: ComputerLink): ComputerLink {
  const noteOnServer: ComputerLink['noteOnServer'] = (container, pod) => {
    // A custom kind can also have the name Pod.
    if (machinesOf(link) === undefined || pod.apiVersion !== 'v1') return undefined;
    const recorded = optionNotesOf(link.cluster.parts.kernel, pod, container.name);
    return recorded.length === 0 ? undefined : recorded.join('');
  };
  return Object.create(link, { noteOnServer: { value: noteOnServer }, wrapped: { value: link } }) as ComputerLink;
}
