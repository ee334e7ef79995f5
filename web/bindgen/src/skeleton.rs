//! Shows wasm-bindgen only the functions that concern it.
//!
//! An unoptimised app has over 300,000 functions, mostly instances of the standard library's generics. wasm-bindgen
//! would parse and rewrite them all, although it only reads descriptors and redirects calls to imports. The skeleton
//! has just those functions, and stubs for what they refer to. Afterwards the other bodies are spliced into its output.

use wasm_encoder::{ConstExpr, ElementSection, Elements, Encode, ExportKind, Function, Instruction, SectionId};
use wasmparser::{BinaryReader, Export, ExternalKind};

use crate::body::Body;
use crate::module::{Module, Result};

/// Starts the names of the exports that describe a binding, and of the imports that they call.
const DESCRIBE: &str = "__wbindgen_describe";
/// wasm-bindgen replaces each caller of this import with an import of its own.
const GENERIC_IMPORT: &str = "__wbindgen_describe_generic_import";
/// The offset of an extra table segment, far past the table's end. It keeps the functions that the spliced bodies call,
/// and shows their new indices.
const MARKER_OFFSET: i32 = 1 << 30;
/// Longer names are dropped. They belong to instances of generics, and would be more than half of the module.
const NAME_BYTES_MAX: usize = 160;
/// Keep the function table and the stack pointer, which the skeleton itself may not use.
const ANCHORS: [Export<'static>; 2] = [
    Export { name: "__skeleton_table", kind: ExternalKind::Table, index: 0 },
    Export { name: "__skeleton_stack_pointer", kind: ExternalKind::Global, index: 0 },
];

#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    /// wasm-bindgen needs it as it is. Imports count too.
    Whole,
    /// The skeleton has it without its body.
    Stub,
    /// It runs, but nothing in the skeleton refers to it.
    Hidden,
    Unused,
}

pub(crate) struct Skeleton<'a> {
    module: Module<'a>,
    /// By function. `None` for an import.
    bodies: Vec<Option<Body<'a>>>,
    roles: Vec<Role>,
    /// The functions in the segment at [`MARKER_OFFSET`].
    marked: Vec<usize>,
}

impl<'a> Skeleton<'a> {
    /// `None` if the module uses a wasm feature that isn't supported here.
    pub(crate) fn of(wasm: &'a [u8]) -> Result<Option<Self>> {
        let module = Module::parse(wasm)?;
        let mut bodies: Vec<_> = module.imports.iter().map(|_| None).collect();
        for function in &module.bodies {
            let Some(body) = Body::scan(function)? else { return Ok(None) };
            bodies.push(Some(body));
        }
        let all = 0..bodies.len();
        let callees = |function: usize| bodies[function].iter().flat_map(Body::callees);
        let is_generic_import = |function| module.imports.get(function) == Some(&GENERIC_IMPORT);
        let becomes_import: Vec<_> = all.clone().map(|function| callees(function).any(is_generic_import)).collect();
        let is_import = |function: usize| function < module.imports.len() || becomes_import[function];
        let exported = |descriptors: bool| {
            let exports = module.exports.iter().filter(|export| export.kind == ExternalKind::Func);
            exports.filter(move |it| it.name.starts_with(DESCRIBE) == descriptors).map(|it| it.index as usize)
        };
        let in_table = module.elements.iter().flat_map(|(_, functions)| functions).map(|it| *it as usize);
        let roots: Vec<_> = exported(false).chain(in_table).collect();

        let runs = reachable(&bodies, roots.clone(), |function| !is_import(function));
        let descriptors = exported(true).chain(all.clone().filter(|function| becomes_import[*function]));
        let is_interpreted = reachable(&bodies, descriptors.collect(), |_| true);
        let role = |function: usize| match (is_import(function) || is_interpreted[function], runs[function]) {
            (true, _) => Role::Whole,
            (false, true) if callees(function).any(is_import) => Role::Whole,
            (false, true) => Role::Hidden,
            (false, false) => Role::Unused,
        };
        let mut roles: Vec<_> = all.clone().map(role).collect();
        let called: Vec<_> = all.clone().filter(|it| roles[*it] == Role::Whole).flat_map(callees).collect();
        for function in roots.into_iter().chain(called) {
            if roles[function] == Role::Hidden {
                roles[function] = Role::Stub;
            }
        }
        let marked = all.filter(|&it| runs[it] && !is_import(it) && roles[it] != Role::Hidden).collect();
        Ok(Some(Skeleton { module, bodies, roles, marked }))
    }

    fn functions(&self, roles: &[Role]) -> Vec<usize> {
        (0..self.roles.len()).filter(|function| roles.contains(&self.roles[*function])).collect()
    }

    fn type_of(&self, function: usize) -> u32 {
        self.module.function_types[function - self.module.imports.len()]
    }

    /// The module for wasm-bindgen.
    pub(crate) fn encode(&self) -> Vec<u8> {
        let kept = self.functions(&[Role::Whole, Role::Stub]);
        let mut indices = vec![u32::MAX; self.roles.len()];
        kept.iter().zip(0..).for_each(|(function, index)| indices[*function] = index);

        let defined = &kept[self.module.imports.len()..];
        let (mut types, mut code) = (vector(defined.len()), vector(defined.len()));
        for &function in defined {
            self.type_of(function).encode(&mut types);
            match &self.bodies[function] {
                Some(body) if self.roles[function] == Role::Whole => body.encode(&indices, 0, &mut code),
                _ => {
                    Function::new([])
                        .instruction(&Instruction::Unreachable)
                        .instruction(&Instruction::End)
                        .encode(&mut code);
                }
            }
        }
        let renumbered = |export: &Export<'a>| match export.kind {
            ExternalKind::Func => Export { index: indices[export.index as usize], ..*export },
            _ => *export,
        };
        let exports = encode_exports(self.module.exports.iter().map(renumbered).chain(ANCHORS));
        let segments = self.module.elements.iter();
        let segments =
            segments.map(|(offset, table)| (*offset, table.iter().map(|it| indices[*it as usize]).collect()));
        let marker = (MARKER_OFFSET, self.marked.iter().map(|function| indices[*function]).collect());
        let replaced = [
            (SectionId::Function, types),
            (SectionId::Export, exports),
            (SectionId::Element, encode_elements(segments.chain([marker]))),
            (SectionId::Code, code),
        ];
        let names: Vec<_> = kept.iter().map(|function| self.module.function_names[*function]).collect();
        self.module.encode_with(&replaced, &names)
    }

    /// Completes what wasm-bindgen made of [`Skeleton::encode`]: fills in the stubs, and appends the hidden functions.
    pub(crate) fn splice(&self, bound: &[u8]) -> Result<Vec<u8>> {
        let bound = Module::parse(bound)?;
        let mut indices = vec![u32::MAX; self.roles.len()];
        let mut stubs = vec![None; bound.function_count()];
        let (marker, segments): (Vec<_>, Vec<_>) = bound.elements.iter().cloned().partition(|it| it.0 == MARKER_OFFSET);
        let (_, marked) = marker.first().ok_or("wasm-bindgen has dropped the marker segment")?;
        for (&function, &index) in self.marked.iter().zip(marked) {
            indices[function] = index;
            stubs[index as usize] = self.bodies[function].as_ref().filter(|_| self.roles[function] == Role::Stub);
        }
        let hidden = self.functions(&[Role::Hidden]);
        hidden.iter().zip(u32::try_from(bound.function_count())?..).for_each(|(it, index)| indices[*it] = index);

        // The output has dropped and reordered types, so the original ones follow its own.
        let (first_type, own_types) = split_vector(bound.section(SectionId::Type))?;
        let (type_count, original_types) = split_vector(self.module.section(SectionId::Type))?;
        let types = [&vector((first_type + type_count) as usize), own_types, original_types].concat();

        let count = bound.bodies.len() + hidden.len();
        let (mut function_types, mut code, mut names) = (vector(count), vector(count), bound.function_names.clone());
        bound.function_types.iter().for_each(|index| index.encode(&mut function_types));
        for (body, stub) in bound.bodies.iter().zip(&stubs[bound.imports.len()..]) {
            match stub {
                Some(original) => original.encode(&indices, first_type, &mut code),
                None => body.as_bytes().encode(&mut code),
            }
        }
        for function in hidden {
            (first_type + self.type_of(function)).encode(&mut function_types);
            self.bodies[function].iter().for_each(|body| body.encode(&indices, first_type, &mut code));
            let name = self.module.function_names[function];
            names.push(if name.len() <= NAME_BYTES_MAX { name } else { "" });
        }
        let replaced = [
            (SectionId::Type, types),
            (SectionId::Function, function_types),
            (SectionId::Element, encode_elements(segments)),
            (SectionId::Code, code),
        ];
        Ok(bound.encode_with(&replaced, &names))
    }
}

/// Which functions the roots lead to, following the calls of those that `is_followed` accepts.
fn reachable(bodies: &[Option<Body<'_>>], mut pending: Vec<usize>, is_followed: impl Fn(usize) -> bool) -> Vec<bool> {
    let mut is_reached = vec![false; bodies.len()];
    while let Some(function) = pending.pop() {
        if !std::mem::replace(&mut is_reached[function], true) && is_followed(function) {
            pending.extend(bodies[function].iter().flat_map(Body::callees));
        }
    }
    is_reached
}

/// Starts a wasm vector, to which the caller appends `length` items.
fn vector(length: usize) -> Vec<u8> {
    let mut bytes = Vec::new();
    length.encode(&mut bytes);
    bytes
}

/// A wasm vector's length, and its items' bytes.
fn split_vector(bytes: &[u8]) -> Result<(u32, &[u8])> {
    let mut reader = BinaryReader::new(bytes, 0);
    Ok((reader.read_var_u32()?, &bytes[reader.original_position()..]))
}

/// A section without the size in front of it.
fn contents(section: &impl Encode) -> Vec<u8> {
    let mut bytes = Vec::new();
    section.encode(&mut bytes);
    let size_bytes = 1 + bytes.iter().take_while(|byte| *byte & 0x80 != 0).count();
    bytes.split_off(size_bytes)
}

fn encode_elements(segments: impl IntoIterator<Item = (i32, Vec<u32>)>) -> Vec<u8> {
    let mut section = ElementSection::new();
    for (offset, functions) in segments {
        section.active(None, &ConstExpr::i32_const(offset), Elements::Functions(functions.into()));
    }
    contents(&section)
}

fn encode_exports<'a>(exports: impl Iterator<Item = Export<'a>>) -> Vec<u8> {
    let mut section = wasm_encoder::ExportSection::new();
    for export in exports {
        let kind = match export.kind {
            ExternalKind::Func | ExternalKind::FuncExact => ExportKind::Func,
            ExternalKind::Table => ExportKind::Table,
            ExternalKind::Memory => ExportKind::Memory,
            ExternalKind::Global => ExportKind::Global,
            ExternalKind::Tag => ExportKind::Tag,
        };
        section.export(export.name, kind, export.index);
    }
    contents(&section)
}
