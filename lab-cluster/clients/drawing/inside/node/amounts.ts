// Short texts for amounts of CPU and memory.

/** `0.25` for thousandths of a CPU, and `64Mi` or `2.1Gi` for bytes. */
export function amountText(resource: 'cpu' | 'memory', amount: number): string {
  if (resource === 'cpu' || amount === 0) return String(amount / 1000);
  const mebibytes = amount / 2 ** 20;
  return mebibytes < 1024 ? `${Math.ceil(mebibytes)}Mi` : `${Number((mebibytes / 1024).toFixed(1))}Gi`;
}
