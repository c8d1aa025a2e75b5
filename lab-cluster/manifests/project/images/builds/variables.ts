// Replaces the variables of shells, make, Jenkins and CI services in a text.

export type Variables = ReadonlyMap<string, string>;

const REFERENCE =
  /\$\{\{([^{}]{0,200})\}\}|\${1,2}\{([^{}]{0,200})\}|\$\(([^()]{0,200})\)|\${1,2}(\w+|[@*<])|%(\w+)%|\{\{([^{}]{0,200})\}\}/g;
const MAX_DEPTH = 5;
const MAX_CHARACTERS = 2_000;

/** An unknown variable or a command becomes `*`. */
export function withVariables(text: string, variables: Variables): string {
  let result = text.slice(0, MAX_CHARACTERS);
  for (let depth = 0; depth < MAX_DEPTH; depth++)
    result = result
      .replace(REFERENCE, (_, ...groups: (string | undefined)[]) => {
        const inside = groups.find((group) => group !== undefined) ?? '';
        const [, name = '', usual] =
          /^(?:env\.|params\.|\.)?([\w.]+(?:-[a-z]+)*)(?::[-=](.*)|,,)?$/.exec(inside.trim()) ?? [];
        return (variables.get(name) ?? usual ?? '*').slice(0, MAX_CHARACTERS);
      })
      .slice(0, MAX_CHARACTERS);
  return result.replace(REFERENCE, '*');
}

/** `A=1`, `export A="1"`, `A ?= 1`, `def a = '1'` or `A=(1 2)`. */
export function assignmentIn(line: string): readonly [name: string, value: string] | undefined {
  const [, name, value = ''] =
    /^(?:(?:export|local|readonly|def|set) |env\.|\$)?(\w+)\s*[:?]?=(.*)$/.exec(line.trim()) ?? [];
  const plain = value.replace(/ #.*|["']/g, '').trim();
  return name === undefined ? undefined : [name, plain.replace(/^[([](.*)[)\]]$/, '$1')];
}
