/** Reads client state that the public API only reveals by blocking or by changing it. The pom pins Kafka's version. */
final class Internals {
    private Internals() {}

    /** Follows a chain of private fields. */
    static Object field(Object owner, String... path) {
        Object value = owner;
        for (String name : path) {
            try {
                var field = value.getClass().getDeclaredField(name);
                field.setAccessible(true);
                value = field.get(value);
            } catch (ReflectiveOperationException missing) {
                throw new Verb.Wrong("this version of " + value.getClass().getName() + " has no field " + name);
            }
        }
        return value;
    }
}
