"""Prints random literals and near misses, each with Python's own canonical form or "invalid"."""
import ast
import random
import struct
import sys
import warnings

warnings.simplefilter("ignore")
random.seed(int(sys.argv[1]))
SCALARS = r"""0 -0 00 1 +1 1.0 True False None ... set() 0x_fF 0o17 0B11 1_000 .5 5. 1e16 1E-5 -0.0
01.5 5e-324 1e23 123456789012345678901234567890 2j 01J 1+2j -1.5-0j '' '1' "it's" '\'"' u'é😀'
'\x00\t\7\q' b'\xff\u1' Rb'\n' r'\'' '''a'b''' 'a'"b" '\N{BULLET}' '#'
-(1) (1)+2j ((-(.5))-((2j))) +(2j)""".split()
FIXED = r"""'\ud83d\ude00' '\u202e\xa0\U0001F600' '\U00110000' 1e999 b'é' f'a' b'\777'""".split()


def literal(depth):
    kind = random.randrange(7 if depth else 3)
    if kind < 2:
        return random.choice(SCALARS)
    if kind == 2:
        return repr(struct.unpack("d", random.randbytes(8))[0])
    items = [literal(depth - 1) + (": " + literal(depth - 1) if kind == 6 else "")
             for _ in range(random.randrange(4))]
    return "([{{"[kind - 3] + random.choice([",", " , ", ",\n"]).join(items) + ")]}}"[kind - 3]


def canonical(value):
    if isinstance(value, dict):
        keys = sorted(value, key=canonical)
        return "{" + ", ".join(f"{canonical(key)}: {canonical(value[key])}" for key in keys) + "}"
    if isinstance(value, set) and value:
        return "{" + ", ".join(sorted(map(canonical, value))) + "}"
    if isinstance(value, list):
        return "[" + ", ".join(map(canonical, value)) + "]"
    if isinstance(value, tuple):
        return "(" + ", ".join(map(canonical, value)) + (",)" if len(value) == 1 else ")")
    if isinstance(value, (float, complex)):
        return repr(value + 0j if isinstance(value, complex) else value).replace("inf", "1e999")
    return "..." if value is ... else repr(value)


def mutated(text):
    at = random.randrange(len(text))
    return text[:at] + random.choice(["", *" ,:'\"\\_0.e-j#()[]{}"]) + text[at + random.randrange(2):]


count = int(sys.argv[2])
for text in FIXED + [literal(3) if i % 2 else mutated(literal(2)) for i in range(count)]:
    text = f"[{text}\n]"
    try:
        expected = canonical(ast.literal_eval(text))
    except (SyntaxError, ValueError, TypeError):
        expected = "invalid"
    print(text.encode().hex(), expected.encode().hex())
