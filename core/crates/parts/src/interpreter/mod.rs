//! Runs untrusted Rhai. A function can reach its arguments, its file's constants and a library of pure functions.

mod hints;
mod library;
mod limits;
mod messages;
mod output;

use crate::{CodeError, ErrorKind, Part, Value};
use limits::Meter;
use output::Output;
use rhai::{AST, CallFnOptions, Dynamic, Engine, EvalAltResult, OptimizationLevel, Scope};
use std::sync::{Arc, OnceLock};

type RhaiResult<T> = Result<T, Box<EvalAltResult>>;

/// These have side effects, hide errors, or reach values without passing the [`Meter`].
const DISABLED_KEYWORDS: [&str; 8] = ["eval", "debug", "import", "export", "try", "this", "Fn", "curry"];

/// The tag of a closure's copy of a variable.
const CAPTURED: u8 = 1;

pub(crate) struct Program {
    engine: Engine,
    ast: AST,
    meter: Arc<Meter>,
    output: Arc<Output>,
}

impl Program {
    /// Also evaluates the top-level constants.
    pub(crate) fn compile(source: &str) -> Result<Program, CodeError> {
        let (meter, constants) = (Arc::new(Meter::default()), Arc::new(OnceLock::new()));
        let (mut engine, output) = (engine(&meter, Arc::clone(&constants)), Arc::new(Output::default()));
        let printer = Arc::clone(&output);
        engine.on_print(move |text| printer.print(text));
        hints::check_fences(source)?;
        let ast = engine.compile(source).map_err(|error| messages::syntax(&error, source))?;
        let mut scope = Scope::new();
        meter.start(0);
        engine.run_ast_with_scope(&mut scope, &ast).map_err(|error| messages::runtime(&error, &[]))?;
        if let Some((name, ..)) = scope.iter_raw().find(|(_, is_constant, _)| !is_constant) {
            return Err(messages::global_variable(name, source));
        }
        constants.get_or_init(|| scope);
        Ok(Program { engine, ast, meter, output })
    }

    /// The names that the code gives to a part's parameters, if it has the right number of them.
    pub(crate) fn parameters(&self, part: Part) -> Option<Vec<&str>> {
        let mut functions = self.ast.iter_functions();
        functions.find(|it| it.name == part.name() && it.params.len() == part.parameters().len()).map(|it| it.params)
    }

    pub(crate) fn defines(&self, name: &str) -> bool {
        self.ast.iter_functions().any(|it| it.name == name)
    }

    /// What has been printed since this was last called.
    pub(crate) fn take_output(&self) -> Vec<String> {
        self.output.take()
    }

    /// Also returns the number of operations used. A larger `input_size` allows more.
    pub(crate) fn call(
        &mut self,
        name: &str,
        arguments: &[Value],
        input_size: usize,
    ) -> (Result<Value, CodeError>, usize) {
        let values: Vec<Dynamic> = arguments.iter().map(to_dynamic).collect();
        let options = CallFnOptions::new().eval_ast(false);
        self.meter.start(input_size);
        let result = self.engine.call_fn_with_options(options, &mut Scope::new(), &self.ast, name, values);
        let result = result.and_then(|result: Dynamic| self.meter.charge_for(&result).map(|()| result));
        (
            result.map_err(|error| messages::runtime(&error, arguments)).and_then(|result| to_value(&result)),
            self.meter.used(),
        )
    }
}

fn engine(meter: &Arc<Meter>, constants: Arc<OnceLock<Scope<'static>>>) -> Engine {
    let mut engine = Engine::new_raw();
    // The optimiser would evaluate code outside the limits.
    engine.set_optimization_level(OptimizationLevel::None).set_fail_on_invalid_map_property(true);
    for keyword in DISABLED_KEYWORDS {
        engine.disable_symbol(keyword);
    }
    library::register(&mut engine, meter);
    limits::apply(&mut engine, meter);
    let meter = Arc::clone(meter);
    engine.on_var(move |name, _, mut context| {
        let replacement = resolve(name, context.scope_mut(), constants.get());
        if let Some(value) = replacement.as_ref().or(context.scope().get(name)) {
            meter.charge_for(value)?;
        }
        Ok(replacement)
    });
    engine
}

/// A read-only value to use instead of a variable, if it is a constant or captured.
///
/// Rhai shares a captured variable behind a lock. Then `list.filter(|x| x < list.len())` sleeps on that lock, which
/// panics in wasm, and a closure that captures itself leaks. So closures get copies instead.
fn resolve(name: &str, scope: &mut Scope<'_>, constants: Option<&Scope<'_>>) -> Option<Dynamic> {
    let Some(variable) = scope.get_mut(name) else {
        return scope.get(name).or_else(|| constants?.get(name)).map(Dynamic::flatten_clone);
    };
    let tag = if variable.is_shared() {
        *variable = variable.take().flatten();
        CAPTURED
    } else if variable.tag() != 0 {
        0
    } else {
        return None;
    };
    let mut copy = variable.clone();
    copy.set_tag(tag.into());
    Some(copy)
}

fn to_dynamic(value: &Value) -> Dynamic {
    match value {
        Value::None => Dynamic::UNIT,
        Value::Bool(flag) => (*flag).into(),
        Value::Int(number) => (*number).into(),
        Value::Text(text) => text.as_str().into(),
        Value::List(items) => Dynamic::from_array(items.iter().map(to_dynamic).collect()),
        Value::Map(fields) => {
            Dynamic::from_map(fields.iter().map(|(name, value)| (name.as_str().into(), to_dynamic(value))).collect())
        }
    }
}

fn to_value(value: &Dynamic) -> Result<Value, CodeError> {
    if value.is_unit() {
        Ok(Value::None)
    } else if let Ok(flag) = value.as_bool() {
        Ok(flag.into())
    } else if let Ok(number) = value.as_int() {
        Ok(number.into())
    } else if let Ok(text) = value.as_immutable_string_ref() {
        Ok(text.as_str().into())
    } else if let Ok(items) = value.as_array_ref() {
        items.iter().map(to_value).collect::<Result<_, _>>().map(Value::List)
    } else if let Ok(fields) = value.as_map_ref() {
        let fields = fields.iter().map(|(name, value)| Ok((name.to_string(), to_value(value)?)));
        fields.collect::<Result<_, _>>().map(Value::Map)
    } else {
        let message = format!("A result can't be or contain {}.", messages::type_name(value.type_name()));
        Err(CodeError::new(ErrorKind::WrongType, message))
    }
}
