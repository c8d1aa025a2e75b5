# Names for annotations, which have no effect.
Any = Callable = Dict = Iterable = Iterator = List = Optional = Sequence = Set = Tuple = Union = object
