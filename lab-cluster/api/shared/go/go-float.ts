// Prints a float64 like Go's `%v`: with the fewest digits, and with an exponent from a million on and below 0.0001.

export function goFloat(value: number): string {
  const [digits = '', exponent = ''] = value.toExponential().split('e');
  const power = Number(exponent);
  return power >= -4 && power < 6
    ? String(value)
    : `${digits}e${exponent.charAt(0)}${exponent.slice(1).padStart(2, '0')}`;
}
