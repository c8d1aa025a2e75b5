// Reads the manifests from which the files of the simulated internet are made.
import { manifests } from '../generated/manifests.ts';

export function textOf(name: string): string {
  return manifests[name] ?? '';
}

/** The projects' own manifests leave the choice of a default class to the user. */
export function withoutDefault(text: string): string {
  return text
    .replace(/ {2}annotations:\n.*is-default-class.*\n/, '')
    .replace(' Its StorageClass is the default one.', '');
}
