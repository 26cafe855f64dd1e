#!/bin/sh
# The command `py` in a container. On Windows it starts Python, and its first option may choose a version.
case ${1-} in
  -3) shift ;;
  -3.*)
    case $(python3 --version) in
      "Python ${1#-}."*) shift ;;
      *) echo "py: python${1#-}: not found" >&2 && exit 127 ;;
    esac ;;
esac
exec python3 "$@"
