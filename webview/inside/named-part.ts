// Finds the element of the picture that draws an object or a component.

export function partNamed(name: string): SVGElement | undefined {
  const value = JSON.stringify(name);
  return (
    document.querySelector<SVGElement>(
      `.in-picture svg [data-object=${value}],.in-picture svg [data-component=${value}]`,
    ) ?? undefined
  );
}
