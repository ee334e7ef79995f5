# starts a cluster for real Kafka clients, with the sandbox attached
# usage: ./lab watch [SCRIPT] [OPTION…]
#
# Builds the site and the kafka-lab program, then runs 'kafka-lab serve' with these arguments. Open the sandbox=
# address that it prints. Ctrl-C stops it and prints the summary.
#
#   --port N        the first broker's port instead of 9092; 0 picks free ones
#   --http-port N   the page's port instead of 8092
#   --parts FILE    run on your own rules
#
# './lab cli serve --help' lists the other options.
source tools/lib/common.sh
source tools/lib/tools.sh
source tools/lib/build.sh

asked_for_help "$@" && { usage; exit; }
if site_is_fresh; then
  site=$PWD/dist
else
  need_dev_tools
  say "building the lab"
  build_dev_site
  site=$dev_site
fi
exec bash tools/lab/cli.sh serve --site "$site" "$@"
