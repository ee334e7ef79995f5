# packages the course for a learning platform (SCORM 1.2), or as one HTML file that works offline
# usage: ./lab package scorm [ITEM…] [--title TEXT] [--completion N] [--seed N] [--separate]
#                            [--out PATH] [--site FOLDER]
#        ./lab package offline [--out PATH] [--site FOLDER]
#
#   scorm         a zip that reports one score for its items (default: every scene, every "Build it" and one brief)
#   ITEM          such as 04, 04/build, 04/challenge-freeze, 09/payments, share-groups or drills/late-invoices; or all
#   --title       the title that students see
#   --completion  the percentage of a scene's score that is given for finishing it (default: 0)
#   --seed        the drills' seed (default: 1)
#   --separate    one score per item, to update a course whose package has one per scene
#   offline       the whole course as one file that opens without a server or a network
#   --out         the file or folder to write to (default: the current folder)
#   --site        a built site to package (default: dist/, which is built first if it is out of date)
#
# ./lab build also puts both packages of the whole course in dist/downloads/. See docs/grading.md.
source tools/lib/common.sh
source tools/lib/tools.sh
source tools/lib/build.sh

asked_for_help "$@" && { usage; exit; }
kind=${1:-} out=$came_from site="" choices=()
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
    --title | --completion | --seed)
      case $1 in
        --title) pattern=. wanted="a text" ;;
        --completion) pattern='^(100|[0-9]{1,2})$' wanted="a number from 0 to 100" ;;
        --seed) pattern='^[1-9][0-9]{0,8}$' wanted="a number from 1 to 999999999" ;;
      esac
      [[ ${2:-} =~ $pattern ]] || wrong "$1 takes $wanted, found '${2:-}'"
      choices+=("$1=$2")
      shift
      ;;
    --separate) choices+=("$1") ;;
    -*) wrong "'package' does not know '$1'" ;;
    *)
      # Catches most typos before a build that takes minutes.
      [[ $1 =~ ^(all|(09|drills)(/[a-z0-9-]+)?)$ || -f web/content/${1%%/*}/scene.toml ]] ||
        wrong "there is no item '$1'. Items have names such as 04, 05a/build, share-groups and drills/late-invoices"
      choices+=("$1")
      ;;
  esac
  shift
done
[[ $kind == scorm || ${#choices[@]} == 0 ]] ||
  wrong "the offline file always has the whole course and no grade; found '${choices[0]}'"

[[ -n $site ]] || site_is_fresh || build_site
write_package "$kind" "${site:-$PWD/dist}" "$out" ${choices[@]+"${choices[@]}"}
