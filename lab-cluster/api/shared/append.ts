// Adds many items to a list. `list.push(...items)` would make each item an argument, and JavaScript engines allow only
// some hundred thousand. A large request could then crash the server.

export function append<T>(list: T[], items: Iterable<T>): void {
  for (const item of items) list.push(item);
}
