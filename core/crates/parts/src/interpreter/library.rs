//! The functions that code can call: a selection of Rhai's, safe versions of others, and a few that Rust users expect.

use super::RhaiResult;
use super::limits::Meter;
use rhai::packages::{
    ArithmeticPackage, BasicArrayPackage, BasicIteratorPackage, BasicMapPackage, BasicStringPackage, LogicPackage,
    Package,
};
use rhai::{Array, Dynamic, Engine, FnPtr, ImmutableString, Map, Module, NativeCallContext};
use std::ops::Range;
use std::sync::{Arc, LazyLock};

/// Leaves out Rhai's core package, which can sleep, and its string package, which can loop and allocate without limit.
static PACKAGES: LazyLock<[Arc<Module>; 6]> = LazyLock::new(|| {
    [
        ArithmeticPackage::new().as_shared_module(),
        LogicPackage::new().as_shared_module(),
        BasicStringPackage::new().as_shared_module(),
        BasicIteratorPackage::new().as_shared_module(),
        BasicArrayPackage::new().as_shared_module(),
        BasicMapPackage::new().as_shared_module(),
    ]
});

pub(super) fn register(engine: &mut Engine, meter: &Arc<Meter>) {
    for package in &*PACKAGES {
        engine.register_global_module(Arc::clone(package));
    }
    register_numbers(engine);
    register_strings(engine);
    register_arrays(engine);
    register_sorting(engine);
    register_allocating(engine, meter);
}

fn register_numbers(engine: &mut Engine) {
    // In Rhai these comparisons are silently false. Fast operators can't be overridden.
    engine.set_fast_operators(false);
    let missing = || -> RhaiResult<bool> { Err("This compares a number with `()`. Check for `== ()` first.".into()) };
    for operator in ["<", "<=", ">", ">="] {
        engine.register_fn(operator, move |_: i64, (): ()| missing());
        engine.register_fn(operator, move |(): (), _: i64| missing());
    }
    engine.register_fn("clamp", |number: i64, low: i64, high: i64| number.max(low).min(high));
    engine.register_fn("rem_euclid", |number: i64, divisor: i64| -> RhaiResult<i64> {
        Ok(number.checked_rem_euclid(divisor).ok_or("Division by zero, or overflow.")?)
    });
}

fn register_strings(engine: &mut Engine) {
    let len = |text: &str| text.chars().count() as i64;
    engine
        .register_fn("len", len)
        .register_get("len", move |text: &mut ImmutableString| len(text))
        .register_fn("is_empty", |text: &str| text.is_empty())
        .register_fn("contains", |text: &str, part: &str| text.contains(part))
        .register_fn("starts_with", |text: &str, prefix: &str| text.starts_with(prefix))
        .register_fn("ends_with", |text: &str, suffix: &str| text.ends_with(suffix))
        .register_fn("to_lower", |text: &str| text.to_ascii_lowercase())
        .register_fn("to_upper", |text: &str| text.to_ascii_uppercase())
        .register_fn("index_of", move |text: &str, part: &str| text.find(part).map_or(-1, |at| len(&text[..at])))
        .register_fn("sub_string", sub_string)
        .register_fn("sub_string", |text: &str, start: i64| sub_string(text, start, i64::MAX))
        .register_fn("+", |text: &str, number: i64| format!("{text}{number}"))
        .register_fn("+", |text: &str, flag: bool| format!("{text}{flag}"))
        .register_fn("+", |text: &str, items: Array| format!("{text}{items:?}"))
        .register_fn("+", |text: &str, fields: Map| format!("{text}#{fields:?}"))
        .register_fn("+", |text: &str, (): ()| format!("{text}()"))
        // Rhai would print nothing.
        .register_fn("print", |(): ()| "()")
        .register_fn("to_string", |(): ()| "()")
        .register_fn("+", |number: i64, text: &str| format!("{number}{text}"))
        .register_fn("to_int", |letter: char| i64::from(u32::from(letter)))
        .register_fn("parse_int", |text: &str| -> RhaiResult<i64> {
            text.trim().parse().map_err(|_| format!("`{text:?}` isn't a whole number.").into())
        });
}

fn register_arrays(engine: &mut Engine) {
    let or_unit = |item: Option<&Dynamic>| item.cloned().unwrap_or_default();
    let number_or_unit = |number: Option<i64>| number.map_or(Dynamic::UNIT, Dynamic::from_int);
    engine
        .register_fn("first", move |items: &mut Array| or_unit(items.first()))
        .register_fn("last", move |items: &mut Array| or_unit(items.last()))
        .register_fn("min", move |items: &mut Array| numbers(items).map(|all| number_or_unit(all.into_iter().min())))
        .register_fn("max", move |items: &mut Array| numbers(items).map(|all| number_or_unit(all.into_iter().max())))
        .register_fn("sum", |items: &mut Array| -> RhaiResult<i64> {
            Ok(numbers(items)?.into_iter().try_fold(0, i64::checked_add).ok_or("The sum is too large.")?)
        })
        .register_fn("any", |context: NativeCallContext<'_>, items: Array, test: FnPtr| {
            context.call_native_fn::<Dynamic>("some", (items, test))
        });
    // Rhai's versions of these refuse a constant or captured array, although they don't change it.
    engine
        .register_fn("get", move |items: &mut Array, at: i64| {
            or_unit(index(at, items.len()).and_then(|at| items.get(at)))
        })
        .register_fn("extract", extract)
        .register_fn("extract", |items: &mut Array, start: i64| extract(items, start, i64::MAX))
        .register_fn("extract", |items: &mut Array, range: Range<i64>| {
            extract(items, range.start, range.end.saturating_sub(range.start))
        });
}

/// Rhai's own sort hides a comparer's errors, and panics in wasm if its order is inconsistent.
fn register_sorting(engine: &mut Engine) {
    for name in ["sort", "sort_by"] {
        engine.register_fn(name, |context: NativeCallContext<'_>, items: &mut Array, compare: FnPtr| {
            sorted(context, std::mem::take(items), compare).map(|sorted| *items = sorted)
        });
    }
    engine.register_fn("order", sorted).register_fn("order_by", sorted);
    engine.register_fn("sort", |_: &mut Array, _: &str| -> RhaiResult<()> {
        Err("`sort` takes a closure, such as `|a, b| a - b`.".into())
    });
}

/// Functions whose result can be much larger than their arguments.
fn register_allocating(engine: &mut Engine, shared: &Arc<Meter>) {
    let meter = Arc::clone(shared);
    engine.register_fn("pad", move |items: &mut Array, len: i64, item: Dynamic| {
        let missing = count(len).saturating_sub(items.len());
        meter.charge_for_copies(&item, missing).map(|()| items.resize(items.len() + missing, item))
    });
    let meter = Arc::clone(shared);
    engine.register_fn("split", move |text: &str, separator: &str| -> RhaiResult<Array> {
        meter.charge_for_copies(&Dynamic::UNIT, text.len())?;
        Ok(text.split(separator).map(Into::into).collect())
    });
    let meter = Arc::clone(shared);
    let to_array = move |range: Range<i64>| -> RhaiResult<Array> {
        meter.charge_for_copies(&Dynamic::UNIT, count(range.end.saturating_sub(range.start)))?;
        Ok(range.map(Dynamic::from_int).collect())
    };
    for name in ["map", "filter"] {
        let to_array = to_array.clone();
        engine.register_fn(name, move |context: NativeCallContext<'_>, range: Range<i64>, closure: FnPtr| {
            context.call_native_fn::<Dynamic>(name, (to_array(range)?, closure))
        });
    }
    engine.register_fn("to_array", to_array);
}

/// A stable binary insertion sort, which ends whatever the comparer answers.
fn sorted(context: NativeCallContext<'_>, items: Array, compare: FnPtr) -> RhaiResult<Array> {
    let mut sorted = Array::with_capacity(items.len());
    for item in items {
        let (mut low, mut high) = (0, sorted.len());
        while low < high {
            let middle = usize::midpoint(low, high);
            let order: Dynamic = compare.call_within_context(&context, (item.clone(), sorted[middle].clone()))?;
            let is_less = order.as_int().map(i64::is_negative).or(order.as_bool());
            if is_less.map_err(|_| "The closure must return a number, as `|a, b| a - b` does.")? {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        sorted.insert(low, item);
    }
    Ok(sorted)
}

fn extract(items: &mut Array, start: i64, len: i64) -> Array {
    items.iter().skip(index(start, items.len()).unwrap_or(0)).take(count(len)).cloned().collect()
}

fn sub_string(text: &str, start: i64, len: i64) -> String {
    text.chars().skip(index(start, text.chars().count()).unwrap_or(0)).take(count(len)).collect()
}

fn numbers(items: &[Dynamic]) -> RhaiResult<Vec<i64>> {
    items.iter().map(|item| item.as_int().map_err(|_| "This only works on an array of numbers.".into())).collect()
}

/// A negative index counts from the end.
fn index(at: i64, len: usize) -> Option<usize> {
    if at < 0 { len.checked_sub(count(at.saturating_neg())) } else { Some(count(at)) }
}

fn count(number: i64) -> usize {
    usize::try_from(number.max(0)).unwrap_or(usize::MAX)
}
