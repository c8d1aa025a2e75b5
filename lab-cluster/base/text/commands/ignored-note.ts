// Words and recognises the note on options that a program accepts and ignores.
import { listed } from '../phrases.ts';

/** It changes no verdict. */
export function noteOnIgnored(program: string, options: readonly string[]): string {
  const names = [...new Set(options)];
  const [verb, pronoun] = names.length === 1 ? ['is', 'it'] : ['are', 'them'];
  return `kubelab: ${listed(names)} ${verb} not simulated, so ${program} runs without ${pronoun}. Use a real system to see the effect.\n`;
}

export function isNoteOnIgnored(line: string): boolean {
  return /^kubelab: .* not simulated, so \S+ runs without /.test(line);
}

/**
 * Also matches the note on an unknown option. Checks and explanations skip both, because the real program prints
 * neither.
 */
export function isNoteOnOption(line: string): boolean {
  return line.startsWith('kubelab: if the real ') || isNoteOnIgnored(line);
}
