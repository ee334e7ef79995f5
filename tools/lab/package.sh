# packages the course for a learning platform (SCORM 1.2), or as one HTML file that works offline
# usage: ./lab package scorm [SCENE…] [--out PATH] [--site FOLDER]
#        ./lab package offline [--out PATH] [--site FOLDER]
#
#   scorm      a zip with one graded item for each SCENE, such as 04 or 05a (default: the whole course)
#   offline    the whole course as one file that opens without a server or a network
#   --out      the file or folder to write to (default: the current folder)
#   --site     a built site to package (default: dist/, which is built first if it is out of date)
#
# ./lab build also puts both packages of the whole course in dist/downloads/. See docs/hosting.md.
source tools/lib/common.sh
source tools/lib/tools.sh
source tools/lib/build.sh

asked_for_help "$@" && { usage; exit; }
kind=${1:-} out=$came_from site="" scenes=()
[[ $kind == scorm || $kind == offline ]] || wrong "'package' needs 'scorm' or 'offline'${kind:+", found '$kind'"}"
shift
while (($#)); do
  case $1 in
    --out | --site)
      path=${2:-}
      [[ -n $path ]] || wrong "$1 needs a path"
      [[ $path == /* ]] || path=$came_from/$path
      if [[ $1 == --out ]]; then out=$path; else site=$path; fi
      shift
      ;;
    -*) wrong "'package' does not know '$1'" ;;
    *)
      [[ $kind == scorm ]] || wrong "the offline file always has the whole course, so it takes no scene; found '$1'"
      # Catches most typos before a build that takes minutes.
      [[ $1 =~ ^0[1-9]a?$ ]] || wrong "there is no scene '$1'. Scenes have names such as 04 and 05a"
      scenes+=("$1")
      ;;
  esac
  shift
done

[[ -n $site ]] || site_is_fresh || build_site
write_package "$kind" "${site:-$PWD/dist}" "$out" ${scenes[@]+"${scenes[@]}"}
