// Selects the assumptions of an answer that its sentence does not state already.

interface Answer {
  readonly assumptions?: readonly { readonly text: string; readonly isStated?: true }[];
}

export function furtherAssumptions({ assumptions = [] }: Answer): readonly string[] {
  return assumptions.flatMap(({ text, isStated }) => (isStated ? [] : [text]));
}
