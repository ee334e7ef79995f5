//! Describes and changes a group's settings (Kafka: `GroupConfig`).

use super::alter_configs::check_list_operations;
use super::configs::synonym;
use super::each;
use crate::client::ErrorCode;
use crate::client::admin::{AdminResult, ConfigEntry, ConfigOp, ConfigSource, GROUP_CONFIGS, parse_value};
use crate::features::{ShareEvent, Values};
use crate::settings::value::Kind;
use crate::state::admin::DynamicConfigs;
use crate::world::external::handles::check_name;
use crate::world::{Acting, World};

/// A value as Kafka prints it, or why it is refused.
fn validate(configs: &DynamicConfigs, name: &str, kind: Kind, text: &str) -> Result<String, String> {
    let value = parse_value(kind, name, text)?;
    if name == "share.auto.offset.reset" && !Values::Reset.accepts(&value) {
        return Err(format!(
            "Invalid value {value} for configuration {name}: Invalid value `{value}` for configuration {name}. The \
             value must be either 'earliest', 'latest' or of the format 'by_duration:<PnDTnHnMn.nS>'."
        ));
    }
    let (Ok(number), Some((protocol, rest))) = (value.parse::<i64>(), name.split_once('.')) else { return Ok(value) };
    let [min, max] = ["min", "max"].map(|end| format!("group.{protocol}.{end}.{}", rest.trim_start_matches("num.")));
    let bound = |name: &str| configs.synonyms(None, name).first()?.value.parse::<i64>().ok();
    if bound(&min).is_some_and(|min| number < min) {
        Err(format!("{name} must be greater than or equal to {min}"))
    } else if bound(&max).is_some_and(|max| number > max) {
        Err(format!("{name} must be less than or equal to {max}"))
    } else {
        Ok(value)
    }
}

impl World {
    pub(super) fn describe_group_config(&self, configs: &DynamicConfigs, group: &str) -> AdminResult<Vec<ConfigEntry>> {
        check_name(group, ErrorCode::InvalidRequest)?;
        let own = self.feature_state().group_settings.get(group).map(|it| it.entries()).unwrap_or_default();
        Ok(each(&GROUP_CONFIGS, |&(name, kind, default)| {
            let own = own.iter().find(|(other, _)| *other == name).map(|(_, value)| value.as_str());
            let mut synonyms = Vec::from_iter(synonym(ConfigSource::DynamicGroup, name, own));
            synonyms.extend(configs.synonyms(None, &format!("group.{name}")));
            synonyms.extend(synonym(ConfigSource::Default, name, default));
            let value = synonyms.first().map(|it| it.value.clone());
            ConfigEntry { name: name.to_owned(), value, kind: Some(kind), is_read_only: false, synonyms }
        }))
    }
}

impl Acting<'_> {
    pub(super) fn alter_group_config(
        &mut self,
        group: &str,
        ops: &[(String, ConfigOp)],
        validate_only: bool,
    ) -> AdminResult<()> {
        check_list_operations(None, ops)?;
        check_name(group, ErrorCode::InvalidRequest)?;
        let (configs, invalid) = (self.world.dynamic_configs(), |why: String| ErrorCode::InvalidConfig.because(why));
        let mut settings = self.world.feature_state().group_settings.get(group).cloned().unwrap_or_default();
        for (name, op) in ops {
            match (GROUP_CONFIGS.iter().find(|(known, ..)| known == name), op) {
                (None, ConfigOp::Delete) => {}
                (None, _) => return Err(invalid(format!("Unknown group config name: {name}"))),
                (Some(&(name, kind, _)), ConfigOp::Set(text)) => {
                    settings.set(name, Some(validate(&configs, name, kind, text).map_err(invalid)?));
                }
                (Some(&(name, ..)), _) => settings.set(name, None),
            }
        }
        if !validate_only {
            self.emit_share(&group.into(), ShareEvent::Configured(settings));
        }
        Ok(())
    }
}
