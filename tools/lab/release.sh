# writes the files of a release, which run without a clone
# usage: ./lab release [--out FOLDER] [--site FOLDER] [--program FILE]
#
# These are the npm package, the site as a zip, the offline file, the SCORM package, an archive of the program for this
# platform with the site beside it, and their checksums. Nothing is published. See docs/installing.md.
#
#   --out       the folder to write to (default: release/ in the clone)
#   --site      a built site to use (default: dist/, which is built first if it is out of date)
#   --program   a compiled kafka-lab to use (default: an optimised one is compiled)
source tools/lib/common.sh
source tools/lib/tools.sh
source tools/lib/build.sh

asked_for_help "$@" && { usage; exit; }
out=$PWD/release site="" program=""
while (($#)); do
  path=${2:-}
  [[ $path == /* ]] || path=$came_from/$path
  case $1 in
    --out) out=$path ;;
    --site) site=$path ;;
    --program) program=$path ;;
    *) wrong "'release' does not know '$1'" ;;
  esac
  [[ -n ${2:-} ]] || wrong "$1 needs a path"
  shift 2
done
[[ -z $program || (-f $program && -x $program) ]] || wrong "--program takes a compiled kafka-lab, found '$program'"

# Cargo also lists the program's crates, for their licences.
need_rust
need_npm_packages tools
if [[ -z $site ]]; then
  site_is_fresh || build_site
  site=$PWD/dist
fi
if [[ -z $program ]]; then
  step "compiling the optimised program (several minutes)" compile_optimised_program
  program=$target/native/kafka-lab
fi
node tools/release/assemble.mjs "$site" "$program" "$out"
